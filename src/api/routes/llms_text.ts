import type { Labs } from "../../labs/lab_entry.ts";
import type { ServedLab } from "../../recorded/lab_files.ts";
import { FROM_SPECIFICATION, IF_COURSE } from "../../report/course/course_words.ts";
import { crossCommand } from "../../report/course/ways_on.ts";
import { manualPageOf } from "../../report/manual_address.ts";

export function overview(labs: Labs, served: readonly ServedLab[], origin: string): string {
  const [lab] = labs;
  const id = lab.scenarios[0]?.id ?? lab.suites[0].scenarios[0]?.id;
  const url = `${origin}/v1/labs/${lab.id}`;
  const named = `scenario=${id}&format=text`;
  const list = [
    ...labs.map(
      (listedLab) =>
        `- [${listedLab.id}](${origin}/v1/labs/${listedLab.id}): ${listedLab.title}. ${listedLab.summary}`,
    ),
    ...served.map(
      ({ id }) => `- [${id}](${origin}/v1/labs/${id}): recorded dumps; expected and verify`,
    ),
  ];
  return `# Assay

> A conformance oracle for deterministic simulations. It runs the simulation itself, compares the expected dump with a submitted one, and says where they first differ (offset, node, field, both values) and which bug causes it. Answers say how certain a finding is; only "proven" means proven.

Name a scenario by \`scenario=ID\` or by the lab's parameters, as in \`seed=42&nodes=3&rounds=1000&proposals=5\`. A wrong dump is a result (200 with a verdict). A wrong request is a problem (RFC 9457) that names the parameter. You need no key, and nothing is remembered.

Send a dump as the whole body, as the one file of a form, or as \`{"dump": "<base64>"}\`. Without \`format=text\` the report is JSON: read \`verdict\`, and print \`answer\`.

Ask first whether the program was written from the course or from Assay's specification. Only the published hashes are the course's. All other expected output comes ${FROM_SPECIFICATION}. A mismatch with \`beyond_course\` need not be a bug, and a finding with \`difference\` is a rule that the course teaches or leaves open. ${IF_COURSE}: \`${crossCommand({ lab: lab.id, program: "" })}\`.

Send a program's output to find out what is wrong with it:

\`\`\`sh
# Where does a dump differ, and why?
curl --data-binary @dump.bin '${url}/verify?${named}'
# Which one cause fits a whole suite? Send a dump or hash for each case.
curl -F ${id}=@dump.bin '${url}/suites/${lab.suites[0].id}/verify?format=text'
# In which ${lab.step_name} does a run go wrong? digests.txt has the output of --digests.
curl --data-binary @digests.txt '${url}/digests/verify?${named}'
# Which message, timer or proposal is wrong first? events.txt has the output of --events.
curl --data-binary @events.txt '${url}/events/verify?${named}'
# Where do two dumps of any other program differ? -F layout=@layout.ksy (Kaitai Struct) names the fields.
curl -F expected=@rust.bin -F actual=@go.bin '${origin}/v1/diff?format=text'
# Which rule does a program break? The answer says which scenarios to run; send their hashes the next time.
curl --json '{"observations": []}' '${url}/explain'
\`\`\`

The same as tools: POST ${origin}/mcp (Model Context Protocol, streamable HTTP, no session): list_labs, expected, verify, diff, explain, trace.

## Labs

${list.join("\n")}

## API

- [Labs](${origin}/v1/labs): each with its parameters, scenarios, layout and invariants
- [Expected](${url}/expected?${named}): the expected hash; with format=dump, the expected dump
- [Annotated](${url}/expected/annotated?scenario=${id}): the expected dump field by field
- [Events](${url}/events?scenario=${id}&until=30): the messages, timers and proposals of a correct run
- [Trace](${url}/trace?scenario=${id}&until=30&changes=1): what a correct run does, ${lab.step_name} by ${lab.step_name}
- [Bugs](${url}/bugs): known bugs and their effects
- [Problems](${origin}/v1/problems): error codes and limits
- [Guide](${origin}${manualPageOf("api")}.txt): the common requests
- [Routes](${origin}${manualPageOf("reference/http")}.txt): the parameters of each request
- [OpenAPI](${origin}/openapi.json): every request

## Optional

- [The web UI](${origin}/): both dumps side by side in a browser
`;
}
