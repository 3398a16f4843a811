import type { ServedLab } from "../../../custom_labs/lab_files.ts";
import { listedScenarios } from "../../../labs/define.ts";
import { type Labs, loadLabs } from "../../../labs/lab_entry.ts";
import { ENGINE_VERSION } from "../../../labs/version.ts";
import { MANUAL } from "../../../report/links/manual_address.ts";
import { postCommand } from "../../../report/text_parts/curl_command.ts";
import type { AppContext } from "../../http/app_env.ts";
import { servedLabs } from "../../http/custom_labs.ts";
import { exampleHashUrl } from "../../http/example_url.ts";
import { negotiate } from "../../http/negotiate.ts";
import { originOf } from "../../http/origin.ts";
import { hasWebUi, pageFile } from "../../http/page.ts";
import { textResponse } from "../../http/respond.ts";
import { plain } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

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
  // Mail and chat programs add their own parameters to links.
  ignoresQuery: wantsWebUi,
  async handle({ c, registry }) {
    const headers = { Vary: "Accept" };
    const served = await servedLabs(c);
    if (wantsWebUi(c)) {
      const page =
        served.length === 0
          ? await pageFile(c, "/index.html", headers)
          : await (await import("./served_page.ts")).servedPage(c, served, registry);
      if (page !== null) return page;
    }
    // Don't cache: the text contains the host name, and caches may ignore the host.
    const uncachedHeaders = { ...headers, "Cache-Control": "no-store" };
    return textResponse(
      renderHomeText(await loadLabs(registry), served, originOf(c.req.url)),
      200,
      uncachedHeaders,
    );
  },
});

export function wantsWebUi(c: AppContext): boolean {
  return hasWebUi(c) && negotiate(c.req.header("Accept"), REPRESENTATIONS) === "html";
}

function renderHomeText(labs: Labs, served: readonly ServedLab[], origin: string): string {
  const width = Math.max(...[...served, ...labs].map(({ id }) => id.length));
  const list = [
    ...served.map(
      ({ id }) => `  ${id.padEnd(width)} custom lab: ${origin}/v1/labs/${id}/scenarios`,
    ),
    ...labs.map(
      ({ id, title, scenarios }) =>
        `  ${id.padEnd(width)} ${title}; scenarios ${scenarios.map((scenario) => scenario.id).join(" ")}`,
    ),
  ];
  const [lab] = labs;
  const url = `${origin}/v1/labs/${lab.id}`;
  const id = listedScenarios(lab)[0]?.id;
  const customLabNote =
    served[0] &&
    `\nThe examples use the built-in ${lab.id}. For a custom lab, use /v1/labs/${served[0].id}.\n`;
  return `Assay ${ENGINE_VERSION}, a conformance oracle

Assay simulates a deterministic program and compares your program's dump with the expected one.
It reports the node and field where they first differ, and the likely cause.

Labs
${list.join("\n")}
${customLabNote ?? ""}
Get the expected hash (64 hex digits, no newline)
  curl -s '${url}/expected?scenario=${id}&format=text'

Get the expected dump, field by field
  curl -s '${url}/expected/annotated?scenario=${id}'

Find where your dump differs
  ${postCommand("dump.bin", `${url}/verify?scenario=${id}`)}

Find the first wrong ${lab.step_name} (post your --digests output)
  ${postCommand("digests.txt", `${url}/digests/verify?scenario=${id}`)}

Trace a correct run (use trace.svg for a diagram)
  curl -s '${url}/trace?scenario=${id}&changes=1&events=1'

Specify any other scenario by its parameters
  curl -s '${exampleHashUrl(origin, lab)}'

To see both dumps side by side, open ${origin}/ in a browser.

The manual: ${origin}${MANUAL}
More: ${origin}/v1/labs  ${origin}/v1/problems  ${origin}/openapi.json  ${origin}/healthz
`;
}
