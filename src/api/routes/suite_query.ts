import { NAME_LIST, SWITCH } from "../http/query.ts";
import { REPORT_QUERY } from "./report_response.ts";

export const SUITE_QUERY = {
  ...REPORT_QUERY,
  diagnosis: {
    type: SWITCH,
    description: "Set to 0 to skip the search for a cause and get a faster response",
  },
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
