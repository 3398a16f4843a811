import type { ComponentChildren } from "preact";

/** Keeps each flag of a command on one line. Browsers would break it after a hyphen. */
export function withoutFlagBreaks(command: string): ComponentChildren {
  const renderPart = (part: string, i: number) =>
    i % 2 === 0 ? part : <span class="unbroken">{part}</span>;
  return command.split(/(--[a-z-]+)/).map(renderPart);
}
