/**
 * `npm run tarball` writes the package as assay.tgz, a name that, unlike `npm pack`'s, doesn't
 * change with the version.
 */
import { copyFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import { pack } from "./packed.ts";

if (process.argv.length > 2) {
  console.error(`unknown argument: ${process.argv[2]}; expected none`);
  process.exit(2);
}

const tarball = pack();
const file = resolve(basename(tarball));
copyFileSync(tarball, file);
console.log(`wrote ${file}`);
