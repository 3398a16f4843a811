import { expect, test } from "vitest";
import { PAGE_HEADERS } from "../../../src/api/http/headers.ts";
import { HEADERS_FILE } from "../../../src/api/http/headers_file.ts";

test.each(["/assets/*", "/index.html", "/specification/*.html", "/docs/*.html"])(
  "the platform serves %s with the same headers as the Worker",
  (path) => {
    const [, ...lines] =
      HEADERS_FILE.split("\n\n")
        .find((section) => section.startsWith(`${path}\n`))
        ?.trim()
        .split("\n") ?? [];
    const reported = lines.map((line) => line.trim());
    for (const [name, value] of Object.entries(PAGE_HEADERS))
      expect(reported).toContain(`${name}: ${value}`);
  },
);

test("every line is short enough for the platform", () => {
  for (const line of HEADERS_FILE.split("\n")) expect(line.length).toBeLessThan(2_000);
});
