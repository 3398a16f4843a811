import type { TestProject } from "vitest/node";
import { pack } from "../../../scripts/package/packed.ts";

/** Packs the tarball once, before the tests run in parallel, because packing writes dist/. */
export default function setup({ provide }: TestProject): void {
  provide("tarball", pack());
}
