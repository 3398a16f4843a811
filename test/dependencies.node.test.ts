import { readFileSync } from "node:fs";
import { load } from "js-yaml";
import { expect, test } from "vitest";

const { packages } = JSON.parse(readFileSync("package-lock.json", "utf8"));
const RUNTIME_USERS = ["wrangler", "miniflare", "@cloudflare/vitest-plugin"];

test.each(["workerd", ...RUNTIME_USERS])("the lock file has one copy of %s", (name) => {
  const copies = Object.keys(packages).filter((path) => path.endsWith(`node_modules/${name}`));
  expect(copies).toEqual([`node_modules/${name}`]);
});

test("Dependabot updates the packages that share workerd together", () => {
  const { updates } = load(readFileSync(".github/dependabot.yml", "utf8"));
  expect(updates[0].groups.workerd.patterns).toEqual(RUNTIME_USERS);
});
