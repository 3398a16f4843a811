name: Assay
description: Runs your program on every case of a lab and names the first field that differs from the expected dump.

inputs:
  lab:
    description: "zab, raft, paxos or kv; or a folder of your repository with recorded dumps, such as ./skirmish."
    required: true
  program:
    description: "The command that runs your program, as a shell takes it."
    default: ""
  programs:
    description: "Several commands, one a line, to compare programs in one exam. Use it instead of program."
    default: ""
  names:
    description: "Names for several programs: rust,go. Empty for names taken from their commands."
    default: ""
  cross:
    description: "true compares the programs with each other, and takes none as correct."
    default: "false"
  suite:
    description: "auto (the strongest; for programs written from the course, only with cross), thorough, basic (only published flags), catalogue, published (in a folder: all cases), or a file with the program's flags, one scenario a line."
    default: published
  scenario:
    description: "Only the scenarios whose name matches this glob, or one case of any built-in suite, such as R042. Empty for all."
    default: ""
  require:
    description: "Outputs and optional flags that the program must have, such as dump,digests,outage. Empty for none."
    default: ""
  without:
    description: "Optional flags that the program never gets, because they mean something else to it, such as dump,outage. Empty for none."
    default: ""
  known-failing:
    description: "A file of known failures, one GLOB [FIELD] a line. Empty for none."
    default: ""
  # A release sets its own version and hash as defaults. Other commits have none.
  package:
    description: "Where npm gets Assay: an exact version with its owner's scope (@OWNER/assay@1.2.3), or the URL or path of a tarball. Empty for this action's own checkout, which it builds first."
    default: ""
  integrity:
    description: "The hash that the package's tarball must have, as npm prints it: sha512-… Empty for any."
    default: ""
  endpoint:
    description: "Ask the oracle at this URL. Empty for the built-in engine, which needs no network."
    default: ""
  timeout:
    description: "Seconds that one run of the program may take."
    default: "60"
  working-directory:
    description: "The folder in which the program runs. Paths are relative to it."
    default: .

outputs:
  outcome:
    description: "match, divergence, or trouble (wrong usage, a cancelled step, or the program crashed, timed out or printed no result)"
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
      # Pass inputs only in the environment: in the line below, the shell would run their text.
      # GitHub signals only the step's first process, so the script must replace that shell.
      run: exec bash "$GITHUB_ACTION_PATH/scripts/action.sh"
      env:
        ASSAY_LAB: ${{ inputs.lab }}
        ASSAY_PROGRAM: ${{ inputs.program }}
        ASSAY_PROGRAMS: ${{ inputs.programs }}
        ASSAY_NAMES: ${{ inputs.names }}
        ASSAY_CROSS: ${{ inputs.cross }}
        ASSAY_SUITE: ${{ inputs.suite }}
        ASSAY_SCENARIO: ${{ inputs.scenario }}
        ASSAY_WITHOUT: ${{ inputs.without }}
        ASSAY_REQUIRE: ${{ inputs.require }}
        ASSAY_KNOWN_FAILING: ${{ inputs.known-failing }}
        ASSAY_PACKAGE: ${{ inputs.package }}
        ASSAY_INTEGRITY: ${{ inputs.integrity }}
        ASSAY_ENDPOINT: ${{ inputs.endpoint }}
        ASSAY_TIMEOUT: ${{ inputs.timeout }}
        ASSAY_WORKING_DIRECTORY: ${{ inputs.working-directory }}
