import type { ServedLab } from "../../../custom_labs/lab_files.ts";
import { crossCommand } from "../../../exam/answer/advice/next_exams.ts";
import type { Labs } from "../../../labs/lab_entry.ts";
import { FROM_SPECIFICATION, IF_COURSE } from "../../../report/course/course_messages.ts";
import { manualPageOf } from "../../../report/links/manual_address.ts";
import { checkCommand, postCommand } from "../../../report/text_parts/curl_command.ts";
import { describeFirstStep, listSpecifications } from "../../agent_guide.ts";
import { diffRequestCommand } from "../../http/diff_request.ts";

export function overview(labs: Labs, served: readonly ServedLab[], origin: string): string {
  const [lab] = labs;
  const id = lab.scenarios[0]?.id ?? lab.suites[0].scenarios[0]?.id;
  const url = `${origin}/v1/labs/${lab.id}`;
  const list = [
    ...labs.map(
      (listedLab) =>
        `- [${listedLab.id}](${origin}/v1/labs/${listedLab.id}): ${listedLab.title}. ${listedLab.summary}`,
    ),
    ...served.map(
      ({ id }) => `- [${id}](${origin}/v1/labs/${id}): custom lab; supports expected and verify`,
    ),
  ];
  const specifications = listSpecifications(
    origin,
    labs.map(({ id }) => id),
  );
  return `# Assay

> A conformance oracle for deterministic simulations. Assay runs the simulation itself and compares the expected dump with the one you submit. It reports where they first differ (offset, node, field and both values) and which bug causes the difference. Each finding states its certainty. Treat it as proven only if it says "proven".

Specify a scenario with \`scenario=ID\` or with the lab's parameters, such as \`seed=42&nodes=3&rounds=1000&proposals=5\`. A wrong dump gets its report with status 422, or 200 if you set \`fail=0\`. An invalid request gets an RFC 9457 error that identifies the offending parameter. The API is stateless and doesn't need a key.

Send a dump as the raw request body, as the only file in a form, or as \`{"dump": "<base64>"}\`. Reports are JSON unless you set \`format=text\`. Check the \`verdict\` field, and print the \`answer\` field.

Before you start, ask whether the program follows the course or Assay's specification. Only the published hashes come from the course. All other expected output comes ${FROM_SPECIFICATION}. A mismatch marked \`beyond_course\` may not be a bug, and a finding marked \`difference\` describes a rule that the course teaches or leaves open. ${IF_COURSE}: \`${crossCommand({ lab: lab.id, program: "" })}\`.

${describeFirstStep(origin, "post a dump or its hash to the verify route")}

You can also send a program's output yourself:

\`\`\`sh
# Where does a dump differ, and why?
${postCommand("dump.bin", `${url}/verify?scenario=${id}`)}
# Which single cause explains the failures in a whole suite? Send a dump or hash for each case.
${checkCommand(`-F ${id}=@dump.bin`, `${url}/suites/${lab.suites[0].id}/verify?format=text`)}
# In which ${lab.step_name} does a run go wrong? digests.txt contains the --digests output.
${postCommand("digests.txt", `${url}/digests/verify?scenario=${id}`)}
# What is the first wrong message, timer or proposal? events.txt contains the --events output.
${postCommand("events.txt", `${url}/events/verify?scenario=${id}`)}
# Where do two dumps from any other program differ? Add -F layout=@layout.ksy (Kaitai Struct) to get field names.
${diffRequestCommand("-F expected=@rust.bin -F actual=@go.bin", origin)}
# Which rule does a program break? The response lists scenarios to run. Send their hashes in your next request.
${checkCommand(`-H 'Content-Type: application/json' -d '{"observations": []}'`, `${url}/explain`)}
\`\`\`

You can also use the Model Context Protocol at POST ${origin}/mcp (Streamable HTTP, no sessions). The tools are list_labs, expected, verify, diff, explain and trace.

## Labs

${list.join("\n")}

## Specifications

${specifications.map(({ title, url }) => `- [${title}](${url})`).join("\n")}

## API

- [Labs](${origin}/v1/labs): each lab's parameters, scenarios, layout and invariants
- [Expected](${url}/expected?scenario=${id}&format=text): the expected hash, or the expected dump with format=dump
- [Annotated](${url}/expected/annotated?scenario=${id}): the expected dump field by field
- [Events](${url}/events?scenario=${id}&until=30): the messages, timers and proposals of a correct run
- [Trace](${url}/trace?scenario=${id}&until=30&changes=1): what a correct run does, ${lab.step_name} by ${lab.step_name}
- [Bugs](${url}/bugs): known bugs and their effects
- [Problems](${origin}/v1/problems): error codes and limits
- [Guide](${origin}${manualPageOf("api")}.txt): common requests
- [HTTP API](${origin}${manualPageOf("reference/http")}.txt): every route and its parameters
- [OpenAPI](${origin}/openapi.json): the full API description

## Optional

- [The web UI](${origin}/): view both dumps side by side in a browser
`;
}
