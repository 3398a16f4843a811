import { Problem } from "../base/errors.ts";
import type { CompareOptionName } from "./compare_options.ts";

/** An option that can't be used. It keeps the parts of its sentence, since the command line writes options as flags. */
export class OptionError extends Problem {
  readonly option: CompareOptionName;
  /** Null if no single value is at fault. */
  readonly value: string | null;
  /** Completes a sentence about the value, or else about the option. */
  readonly fault: string;

  constructor(option: CompareOptionName, value: string | null, fault: string) {
    const subject =
      value === null ? option : `${option} is ${JSON.stringify(value.slice(0, 80))}, which`;
    super("invalid-parameters", [{ parameter: option, detail: `${subject} ${fault}` }]);
    this.option = option;
    this.value = value;
    this.fault = fault;
  }
}
