import type { DiffEvent } from "../../../trees/difference.ts";
import { pathText, wildcardPath } from "../../../trees/path.ts";
import { NO_NODE } from "../../../trees/tree.ts";
import {
  buildTreePath,
  type PathPattern,
  type TreePosition,
} from "../../../trees/walk/tree_position.ts";
import type { BinaryTree } from "../../formats/binary/binary_tree.ts";
import { LEN } from "../../formats/binary/protobuf/wire.ts";
import type { ProtobufGuess } from "./binary_diff.ts";

/** One more than a report lists, so that it can add "among other guesses". */
const MAX_GUESSES = 4;

/** Collects the first schema guesses that ignored protobuf differences rely on. */
export class ProtobufGuesses {
  private readonly guessesByKey = new Map<string, ProtobufGuess>();
  /** The path patterns already handled, to avoid building a path for each list element. */
  private readonly seen = new Set<PathPattern>();

  get list(): ProtobufGuess[] {
    return [...this.guessesByKey.values()];
  }

  add(guess: ProtobufGuess): void {
    if (this.guessesByKey.size < MAX_GUESSES)
      this.guessesByKey.set(guess.is + pathText(guess.path), guess);
  }

  take({ what, form, ignoredBy, place }: DiffEvent, expected: BinaryTree): void {
    if (ignoredBy === null || this.guessesByKey.size === MAX_GUESSES) return;
    if (ignoredBy === "--tolerance") this.addAt(place, "float");
    else if (form !== null && (what === "missing" || what === "added"))
      this.addAt(place, "default");
    else {
      // Only a LEN message is a guess, since it could be any bytes. A group's tag identifies it.
      const isMessage = (node: number) =>
        node !== NO_NODE &&
        expected.shape(node) === "record" &&
        ((expected.bytes[expected.start(node)] as number) & 7) === LEN;
      let around = what === "moved" ? place : place.above;
      while (around?.above && !isMessage(around.expectedNode)) around = around.above;
      if (around?.above) this.addAt(around, "message");
    }
  }

  private addAt(place: TreePosition, is: ProtobufGuess["is"]): void {
    if (this.seen.has(place.kind)) return;
    this.seen.add(place.kind);
    this.add({ is, path: wildcardPath(buildTreePath(place)) });
  }
}
