import { unstable_readConfig } from "wrangler";

/** The settings of `npm run deploy` that affect responses. */
export function freePlanBindings(): { readonly DIAGNOSIS_WORK: number } {
  const { vars } = unstable_readConfig({ config: "wrangler.toml", env: "" });
  return { DIAGNOSIS_WORK: Number(vars["DIAGNOSIS_WORK"]) };
}
