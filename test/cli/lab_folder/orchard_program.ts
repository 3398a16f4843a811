import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { ORCHARD_LAYOUT } from "../../support/orchard.ts";
import { script, write } from "../support.ts";

/** Writes the orchard lab, without recorded dumps. Returns its folder. */
export function orchardFolder(folder: string, name = "orchard"): string {
  const lab = join(folder, name);
  mkdirSync(lab);
  write(lab, "layout.ksy", ORCHARD_LAYOUT);
  write(lab, "cases.tsv", "--days 30\tspring\n--days 90\tsummer\n");
  return lab;
}

/** Writes a program for the orchard lab. `bug` is shell code that may change `day` or `height`. */
export function orchardProgram(folder: string, name: string, bug = ""): string {
  return script(
    folder,
    `${name}.sh`,
    `
show=hash
while [ $# -gt 0 ]; do
  case $1 in
    --days) days=$2; shift ;;
    --dump-after) days=$(($2 + 1)); show=dump; shift ;;
    --dump | --digests) show=\${1#--} ;;
    *) echo "unknown flag $1" >&2; exit 2 ;;
  esac
  shift
done
byte() { printf "\\\\$(printf %03o "$(($1 % 256))")"; }
grow() { day=$1; height=$((day / 2)); ${bug === "" ? ":" : bug}; }
case $show in
  dump) grow "$days"; printf ORC1; byte $$; byte 1; byte "$height"; byte 0; byte 1; byte 7; byte 0 ;;
  digests) day=0; while [ "$day" -lt "$days" ]; do grow $((day + 1)); echo "$((day - 1)) h$height"; done ;;
  *) echo "no hash" ;;
esac`,
  );
}
