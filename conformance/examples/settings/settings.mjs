// Reads lines of KEY=VALUE from standard input, and prints them as JSON.
import { readFileSync } from "node:fs";

const settings = new Map();
for (const line of readFileSync(0, "utf8").split(/\r?\n/)) {
  if (line === "") continue;
  const [, key, value] = /^(\w+)=(.*)$/.exec(line) ?? [];
  if (key === undefined || settings.has(key)) {
    console.error(`expected a new KEY=VALUE: ${line}`);
    process.exit(1);
  }
  settings.set(key, value);
}
console.log(JSON.stringify(Object.fromEntries(settings)));
