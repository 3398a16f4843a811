import { expect, test } from "vitest";
import { open } from "./pages.ts";

test("a published Raft hash without a cause links to the errata", async () => {
  const page = await open(`#verify?lab=raft&scenario=F&sha256=${"ab".repeat(32)}`);
  const link = page.getByRole("link", { name: "check its errata first" });
  expect(await link.getAttribute("href")).toBe("/docs/course#errata");
});
