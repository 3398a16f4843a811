name: Assay
description: Runs your program on every case of a lab and reports the first field that differs from the expected dump.

inputs:
  lab:
    description: "A built-in lab (zab, raft, paxos or kv), or a custom lab's folder, such as ./skirmish."
    required: true
  program:
    description: "The shell command that runs your program."
    default: ""
  programs:
    description: "Several commands, one per line, to compare programs in one exam. Lines that start with # are skipped. Use it instead of program."
    default: ""
  names:
    description: "Names for the programs, such as rust,go. By default, they are based on the commands."
    default: ""
  cross:
    description: "Set to true to compare the programs with each other, without treating any as correct."
    default: "false"
  invariants:
    description: "With cross, set to true to also fail if the dump that the programs agree on is unusable, so that its invariants can't be checked."
    default: "false"
  suite:
    description: "The suite to run: auto (the strongest; if you followed the course, use it only with cross), thorough, basic (needs only the published flags), catalogue, or published (every case, in a custom lab). Can also be a file with one scenario's flags per line."
    default: published
  scenario:
    description: "Run only the scenarios whose names match this glob, or one case from any built-in suite, such as R042."
    default: ""
  skip:
    description: "Scenarios to skip, as globs separated by commas. Use large if your program is too slow for the large run."
    default: ""
  require:
    description: "Outputs and optional flags that the program must support, such as dump,digests,outage."
    default: ""
  without:
    description: "Optional flags never to pass to the program, such as dump,outage. Use this if they mean something else to it."
    default: ""
  known-failing:
    description: "A file of known failures, one GLOB [FIELD] per line."
    default: ""
  # Releases set their own version and hash as the defaults for `package` and `integrity`.
  package:
    description: "The path or URL of an Assay tarball, or an exact scoped version that you have published (@OWNER/assay@1.2.3). By default, the action builds Assay from its own checkout."
    default: ""
  integrity:
    description: "The tarball's expected hash, in npm's format (sha512-…). By default, it isn't checked."
    default: ""
  endpoint:
    description: "The URL of an oracle to use. By default, the action uses the built-in engine, which needs no network."
    default: ""
  timeout:
    description: "The time limit for each run of the program, in seconds."
    default: "60"
  jobs:
    description: "How many runs of the program may happen at once. By default, one per core. Set to 1 if your program writes to a fixed file."
    default: ""
  working-directory:
    description: "The folder in which the program runs. Paths are relative to it."
    default: .

outputs:
  outcome:
    description: "match, divergence, or trouble (a usage error, a cancelled step, or the program crashed, timed out or printed no result)"
    value: ${{ steps.exam.outputs.outcome }}
  exit-code:
    description: "0 for match, 1 for divergence, 2 for trouble"
    value: ${{ steps.exam.outputs.exit-code }}
  junit:
    description: "The path of the result as JUnit XML"
    value: ${{ steps.exam.outputs.junit }}
  sarif:
    description: "The path of the result as SARIF, for github/codeql-action/upload-sarif"
    value: ${{ steps.exam.outputs.sarif }}
  json:
    description: "The path of the result as JSON, with every report in full"
    value: ${{ steps.exam.outputs.json }}

runs:
  using: composite
  steps:
    - id: exam
      shell: bash
      # Pass inputs only through the environment, because the shell would execute text interpolated
      # here. Use exec, because GitHub signals only the step's first process.
      run: exec bash "$GITHUB_ACTION_PATH/scripts/action.sh"
      env:
        ASSAY_LAB: ${{ inputs.lab }}
        ASSAY_PROGRAM: ${{ inputs.program }}
        ASSAY_PROGRAMS: ${{ inputs.programs }}
        ASSAY_NAMES: ${{ inputs.names }}
        ASSAY_CROSS: ${{ inputs.cross }}
        ASSAY_INVARIANTS: ${{ inputs.invariants }}
        ASSAY_SUITE: ${{ inputs.suite }}
        ASSAY_SCENARIO: ${{ inputs.scenario }}
        ASSAY_SKIP: ${{ inputs.skip }}
        ASSAY_WITHOUT: ${{ inputs.without }}
        ASSAY_REQUIRE: ${{ inputs.require }}
        ASSAY_KNOWN_FAILING: ${{ inputs.known-failing }}
        ASSAY_PACKAGE: ${{ inputs.package }}
        ASSAY_INTEGRITY: ${{ inputs.integrity }}
        ASSAY_ENDPOINT: ${{ inputs.endpoint }}
        ASSAY_TIMEOUT: ${{ inputs.timeout }}
        ASSAY_JOBS: ${{ inputs.jobs }}
        ASSAY_WORKING_DIRECTORY: ${{ inputs.working-directory }}
