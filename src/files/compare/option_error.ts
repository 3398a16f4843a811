import { Problem } from "../../base/errors.ts";
import type { CompareOptionName } from "../diff/compare_options.ts";

/**
 * An invalid option. Exposes the parts of its message, so that the command line can rephrase it
 * with flag names.
 */
export class OptionError extends Problem {
  readonly option: CompareOptionName;
  /** The invalid value; null if the error is about the option as a whole. */
  readonly value: string | null;
  /** The rest of the message after the value or option, such as "is not a format". */
  readonly issue: string;

  constructor(option: CompareOptionName, value: string | null, issue: string) {
    const subject =
      value === null ? option : `${option} is ${JSON.stringify(value.slice(0, 80))}, which`;
    super("invalid-parameters", [{ parameter: option, detail: `${subject} ${issue}` }]);
    this.option = option;
    this.value = value;
    this.issue = issue;
  }
}
