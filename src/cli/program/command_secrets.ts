import { type MaskedValues, maskCommand } from "../../base/text/masked_commands.ts";

/** Keeps the token in `--program 'API_TOKEN=… ./adapter'` out of everything but the program. */

const COMMAND_OPTION = /^--(program|reference)(=|$)/;

const masked: MaskedValues = new Map();

/** Removes the secrets from the commands in a command line, before any command can print them. */
export function extractCommandSecrets(args: readonly string[]): string[] {
  masked.clear();
  const end = args.includes("--") ? args.indexOf("--") : args.length;
  return args.map((word, i) => {
    const [option = ""] = COMMAND_OPTION.exec(word) ?? [];
    const isCommand = option.endsWith("=") || /^--(program|reference)$/.test(args[i - 1] ?? "");
    if (i >= end || !isCommand) return word;
    return option + maskCommand(word.slice(option.length), masked, args.join(" "));
  });
}

/** Puts the secrets back into a command that is about to run. */
export function withCommandSecrets(command: string): string {
  let restored = command;
  for (const { shown, typed } of masked.values())
    restored = restored.replaceAll(shown, () => typed);
  return restored;
}
