/** The faults that a program can have, and the outcome that every command must give for each. */

export type LabKind = "built-in" | "recorded" | "inputs";
export type Outcome = "passed" | "failed" | "trouble";

export interface Row {
  readonly name: string;
  readonly labs: readonly LabKind[];
  /**
   * Shell code that runs before the correct program. `$out` is the requested output: hash, dump,
   * digests, other or unknown. `right` runs the correct program, and `some` is true in some cases.
   */
  readonly fault: string;
  readonly outcome: Outcome;
  /** The commands whose outcome differs, each with its reason. */
  readonly except?: Readonly<Record<string, readonly [Outcome, reason: string]>>;
}

const ALL = ["built-in", "recorded", "inputs"] as const;
const WITH_FLAGS = ["built-in", "recorded"] as const;
const BUILT_IN = ["built-in"] as const;
const INPUTS = ["inputs"] as const;

const ONE_SIDED = {
  "random --reference": [
    "failed",
    "flags that only the reference survives are what it searches for",
  ],
} as const;
const BREAKS_CONTRACT = {
  contract: ["failed", "the contract is what it checks"],
  explain: ["failed", "it checks the contract too"],
} as const;
const ONLY_FORM = { contract: ["passed", "it doesn't know the correct results"] } as const;
const UNRECORDABLE = { record: ["trouble", "there is no one dump to record"] } as const;
const NO_EXPECTED_HASH = [
  "failed",
  "without an expected hash, the dump may be the wrong one",
] as const;

const PANIC = `{ printf 'panic: boom\\n\\ngoroutine 1 [running]:\\n' >&2; exit 2; }`;
const REFUSE = "{ echo no >&2; exit 2; }";
/** Shell code that appends `$extra` to the dump, and prints a matching hash. */
const ADD_EXTRA = `dump() { right "$@" && printf %s "$extra"; }
  [ $out != dump ] || { dump "$@"; exit; }
  [ $out != hash ] || { right "$@" >/dev/null && dump "$@" --dump | sha256sum | head -c 64; exit; }`;

export const ROWS: readonly Row[] = [
  { name: "does nothing wrong", labs: ALL, fault: "", outcome: "passed" },
  {
    name: "refuses all outputs but the hash",
    labs: BUILT_IN,
    fault: `[ $out = hash ] || ${REFUSE}`,
    outcome: "passed",
  },
  {
    name: "refuses --digests",
    labs: ["recorded"],
    fault: `[ $out = dump ] || ${REFUSE}`,
    outcome: "passed",
  },
  {
    name: "refuses --dump in some cases",
    labs: BUILT_IN,
    fault: `[ $out = dump ] && some && ${REFUSE}`,
    outcome: "trouble",
  },
  {
    name: "ignores --dump, like any unknown flag",
    labs: BUILT_IN,
    fault: `case $out in dump|unknown) set -- "\${@:1:$#-1}" ;; esac`,
    outcome: "passed",
  },
  {
    name: "forgets to flush its dump",
    labs: BUILT_IN,
    fault: "[ $out != dump ] || exit 0",
    outcome: "trouble",
    except: BREAKS_CONTRACT,
  },
  {
    name: "panics on --digests, as on any unknown flag",
    labs: WITH_FLAGS,
    fault: `case $out in digests|unknown) ${PANIC} ;; esac`,
    outcome: "passed",
    except: BREAKS_CONTRACT,
  },
  {
    name: "prints its usage for --dump, as for any unknown flag",
    labs: BUILT_IN,
    fault: "case $out in dump|unknown) echo usage; exit ;; esac",
    outcome: "passed",
    except: BREAKS_CONTRACT,
  },
  {
    name: "ends in a wrong state",
    labs: ALL,
    fault: `[ $out != other ] || ${REFUSE}; extra=x; ${ADD_EXTRA}`,
    outcome: "failed",
    except: ONLY_FORM,
  },
  {
    name: "prints a wrong hash of the correct dump",
    labs: BUILT_IN,
    fault: `[ $out != hash ] || { right "$@" >/dev/null && printf %064d 0; exit; }`,
    outcome: "trouble",
    except: {
      ...BREAKS_CONTRACT,
      "exam --cross": NO_EXPECTED_HASH,
      "random --cross": NO_EXPECTED_HASH,
    },
  },
  {
    name: "prints a newline after the hash",
    labs: BUILT_IN,
    fault: `[ $out != hash ] || { right "$@" && echo; exit; }`,
    outcome: "trouble",
    except: { contract: BREAKS_CONTRACT.contract },
  },
  {
    name: "corrupts some dumps",
    labs: ALL,
    fault: `[ $out = dump ] && some && { right "$@" && echo; exit; }`,
    outcome: "failed",
  },
  {
    name: "has a wrong digest",
    labs: WITH_FLAGS,
    fault: `[ $out = digests ] && { right "$@" | sed "2s/ .*/ $(printf %064d 0)/"; exit; }`,
    outcome: "failed",
    except: ONLY_FORM,
  },
  {
    name: "crashes in some cases",
    labs: ALL,
    fault: "some && kill -SEGV $$",
    outcome: "trouble",
    except: ONE_SIDED,
  },
  {
    name: "panics in some cases",
    labs: ALL,
    fault: `some && ${PANIC}`,
    outcome: "trouble",
    except: ONE_SIDED,
  },
  {
    name: "has a sanitizer's report",
    labs: ALL,
    fault: "some && echo 'a.cpp:1:2: runtime error: overflow' >&2",
    outcome: "trouble",
    except: ONE_SIDED,
  },
  {
    name: "crashes with --dump",
    labs: BUILT_IN,
    fault: "[ $out = dump ] && kill -SEGV $$",
    outcome: "trouble",
  },
  {
    name: "panics with --digests",
    labs: WITH_FLAGS,
    fault: `[ $out = digests ] && ${PANIC}`,
    outcome: "trouble",
    except: ONE_SIDED,
  },
  { name: "hangs", labs: ALL, fault: "exec sleep 600", outcome: "trouble", except: ONE_SIDED },
  {
    name: "refuses its flags",
    labs: WITH_FLAGS,
    fault: REFUSE,
    outcome: "trouble",
    except: ONE_SIDED,
  },
  {
    name: "refuses --digests in some cases",
    labs: WITH_FLAGS,
    fault: `[ $out = digests ] && some && ${REFUSE}`,
    outcome: "trouble",
    except: ONE_SIDED,
  },
  {
    name: "ignores a flag",
    labs: BUILT_IN,
    fault: `set -f -- $(echo "$*" | sed 's/--cut [^ ]*//')`,
    outcome: "failed",
    except: ONLY_FORM,
  },
  {
    name: "prints nothing",
    labs: WITH_FLAGS,
    fault: "exit 0",
    outcome: "trouble",
    except: { ...ONE_SIDED, contract: BREAKS_CONTRACT.contract },
  },
  {
    name: "gives another output in each run",
    labs: ALL,
    fault: `extra=$$; ${ADD_EXTRA}`,
    outcome: "failed",
    except: UNRECORDABLE,
  },
  {
    name: "reads uninitialised memory",
    labs: ALL,
    fault: `extra=$MALLOC_PERTURB_; ${ADD_EXTRA}`,
    outcome: "failed",
    except: UNRECORDABLE,
  },
  {
    name: "panics on an invalid input",
    labs: INPUTS,
    fault: `right "$@" >/dev/null || ${PANIC}`,
    outcome: "trouble",
  },
  {
    name: "accepts an invalid input",
    labs: INPUTS,
    fault: `right "$@"; exit 0`,
    outcome: "failed",
    except: { record: ["trouble", "it can't be the reference"] },
  },
  {
    name: "rejects every input",
    labs: INPUTS,
    fault: REFUSE,
    outcome: "failed",
    except: { record: ["trouble", "it can't be the reference"] },
  },
];

/** A bash script that adds a fault to the command `right`. */
export function faultyScript(fault: string, right: string): string {
  return `right() { ${right} "$@"; }
all=" $* " input=$1
some() { [[ $all =~ (--seed\\ [0-9]*[13579]|--ops\\ 16)\\  ]] || { [[ $input == *.in ]] && grep -qx 1 "$input"; }; }
case $all in
  *" --dump "* | *".in ") out=dump ;;
  *" --digests "*) out=digests ;;
  *" --dump-after "* | *" --events "*) out=other ;;
  *" --no-such-flag "*) out=unknown ;;
  *) out=hash ;;
esac
${fault}
exec ${right} "$@"
`;
}
