import { basename, dirname } from "node:path";
import { findLab } from "../../src/labs/index.ts";
import { startMeteringProxy } from "../bench/metering_proxy.ts";
import { startMeteredOracle } from "../bench/workerd_cpu.ts";
import { runJob } from "../exam/curl_job.ts";
import { buildPlanted } from "../planted/planted_builds.ts";
import { COSTLIEST_BUG, readPlantedBugs } from "../planted/planted_patches.ts";
import type { RequestRow } from "./row.ts";

/** The posts of the curl job for the costliest planted bug, with all outputs. Needs Go. */
export const COSTLIEST_JOB: RequestRow = {
  name: "",
  path: "/v1/labs/zab/suites/auto/verify?format=text",
  body: async () => (await recordedPosts())[0] as FormData,
  laterBodies: async () => (await recordedPosts()).slice(1),
};

let recorded: Promise<FormData[]> | undefined;

function recordedPosts(): Promise<FormData[]> {
  recorded ??= recordPosts();
  return recorded;
}

async function recordPosts(): Promise<FormData[]> {
  const plant = readPlantedBugs().find(({ id }) => id === COSTLIEST_BUG);
  if (plant === undefined) throw new Error(`there is no planted bug ${COSTLIEST_BUG}`);
  const lab = findLab(plant.lab);
  const { program } = await buildPlanted(plant, lab);
  const oracle = await startMeteredOracle({ hasPage: false });
  const { server, url, posts } = await startMeteringProxy(oracle);
  try {
    const { code, log } = await runJob(
      url,
      lab,
      dirname(program),
      `./${basename(program)}`,
      "auto",
    );
    if (code !== 1) throw new Error(`the job ended with ${code}:\n${log}`);
    return await Promise.all(
      posts.map(({ body, headers }) => new Response(body, { headers }).formData()),
    );
  } finally {
    server.close();
    await oracle.stop();
  }
}
