import { listedScenarios } from "../../labs/define.ts";
import { type Labs, loadLabs } from "../../labs/lab_entry.ts";
import { ENGINE_VERSION } from "../../labs/version.ts";
import type { ServedLab } from "../../recorded/lab_files.ts";
import { MANUAL } from "../../report/manual_address.ts";
import { postCommand } from "../../report/text_parts/curl_command.ts";
import { exampleHashUrl } from "../http/example_url.ts";
import { negotiate } from "../http/negotiate.ts";
import { originOf } from "../http/origin.ts";
import { hasWebUi, pageFile } from "../http/page.ts";
import { servedLabs } from "../http/recorded_labs.ts";
import { textResponse } from "../http/respond.ts";
import { plain } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";

const REPRESENTATIONS = [
  { name: "text", mediaType: "text/plain" },
  { name: "html", mediaType: "text/html" },
] as const;

export const home = defineEndpoint({
  method: "GET",
  path: "/",
  operationId: "home",
  summary: "Get the web UI or a usage summary",
  description:
    "Browsers get the web UI, which displays reports, dumps and runs. Other clients get a plain-text introduction with example requests.",
  query: {},
  takes: "nothing",
  responses: {
    200: {
      description: "The web UI or a plain-text usage summary",
      content: plain("text/plain", "text/html"),
    },
  },
  async handle({ c, registry }) {
    const headers = { Vary: "Accept" };
    const served = await servedLabs(c);
    if (hasWebUi(c) && negotiate(c.req.header("Accept"), REPRESENTATIONS) === "html") {
      const page =
        served.length === 0
          ? await pageFile(c, "/index.html", headers)
          : await (await import("./served_page.ts")).servedPage(c, served, registry);
      if (page !== null) return page;
    }
    // The text contains the request's host name. A cache in front of the Worker would return it for all hosts.
    const uncachedHeaders = { ...headers, "Cache-Control": "no-store" };
    return textResponse(
      renderHomeText(await loadLabs(registry), served, originOf(c.req.url)),
      200,
      uncachedHeaders,
    );
  },
});

function renderHomeText(labs: Labs, served: readonly ServedLab[], origin: string): string {
  const list = [
    ...served.map(
      ({ id }) => `  ${id.padEnd(4)} recorded dumps: ${origin}/v1/labs/${id}/scenarios`,
    ),
    ...labs.map(
      ({ id, title, scenarios }) =>
        `  ${id.padEnd(4)} ${title}; scenarios ${scenarios.map((scenario) => scenario.id).join(" ")}`,
    ),
  ];
  const [lab] = labs;
  const url = `${origin}/v1/labs/${lab.id}`;
  const id = listedScenarios(lab)[0]?.id;
  const customLabNote =
    served[0] &&
    `\nThe examples ask the built-in ${lab.id}. For your own lab, write /v1/labs/${served[0].id}.\n`;
  return `Assay ${ENGINE_VERSION}, a conformance oracle

It simulates a deterministic program, compares your program's dump with the expected one, and says
where they first differ, in which node and field, and which mistake usually causes it.

Labs
${list.join("\n")}
${customLabNote ?? ""}
What must the hash be? (64 hex digits, no newline)
  curl -s '${url}/expected?scenario=${id}&format=text'

What must the dump be, field by field?
  curl -s '${url}/expected/annotated?scenario=${id}'

Where does my dump differ?
  ${postCommand("dump.bin", `${url}/verify?scenario=${id}`)}

In which ${lab.step_name} does my run go wrong? (what the program prints with --digests)
  ${postCommand("digests.txt", `${url}/digests/verify?scenario=${id}`)}

What does a correct run do?
  curl -s '${url}/trace?scenario=${id}&changes=1&events=1'   (and trace.svg draws it)

Any other scenario, by its parameters
  curl -s '${exampleHashUrl(origin, lab)}'

To see both dumps side by side, open ${origin}/ in a browser.

The manual: ${origin}${MANUAL}
More: ${origin}/v1/labs  ${origin}/v1/problems  ${origin}/openapi.json  ${origin}/healthz
`;
}
