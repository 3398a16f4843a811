import type { Versions } from "../../labs/version.ts";

export function describeVersions({ engine, specification, suite_sha256 }: Versions): string {
  return `engine ${engine}, specification ${specification}, suite ${suite_sha256.slice(0, 12)}`;
}
