import { NAME_LIST } from "../http/query.ts";
import { DIAGNOSIS } from "./declarations.ts";
import { REPORT_QUERY } from "./report_response.ts";

export const SUITE_QUERY = {
  ...REPORT_QUERY,
  diagnosis: DIAGNOSIS,
  require: {
    type: NAME_LIST,
    description:
      "The outputs and optional flags that the program must support, such as `dump,digests,outage`",
  },
  without: {
    type: NAME_LIST,
    description:
      "Optional flags that must never be passed to the program because it uses them for something else, such as `dump,outage`",
  },
};
