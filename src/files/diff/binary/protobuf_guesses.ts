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

/** One more than a report names, so that it can say that there are others. */
const MAX_GUESSES = 4;

/** Collects the first guesses without which an ignored difference in protobuf would count. */
export class ProtobufGuesses {
  private readonly guessesByKey = new Map<string, ProtobufGuess>();
  /** Saves building the path for each element of a list. */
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
      // A group's tag says what it is, but a message looks like any other bytes.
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
