import type { TestProject } from "vitest/node";
import { pack } from "../../../scripts/package/packed.ts";

/** Packs once, before the tests run side by side: packing writes dist/. */
export default function setup({ provide }: TestProject): void {
  provide("tarball", pack());
}
