import { useLayoutEffect, useRef } from "preact/hooks";
import { nounWithIds } from "../../../base/text/lists.ts";
import { capitalise } from "../../../base/text/sentences.ts";
import {
  cutLinks,
  cutStep,
  momentAfterEvent,
  nodeAppearance,
  pressedState,
  unpluggedIn,
} from "../../model/explore/story.ts";
import type { StoryEvent } from "../../model/explore/story_event.ts";
import { valueAt } from "../../model/explore/timeline.ts";
import type { RunProps } from "../parts/props.ts";
import type { CutProps } from "./explore_cuts.tsx";
import { layOutNodes, Stage } from "./explore_stage.tsx";

interface ClusterProps extends CutProps, Pick<RunProps, "timeline" | "lab" | "tick"> {
  events: readonly StoryEvent[];
  /** The index of the shown event; null if the step has none. */
  at: number | null;
  /** The node whose menu is open. */
  chosen: number | null;
  setChosen(node: number | null): void;
}

/** Draws the cluster. Clicking a node or link edits the run from the current event on. */
export function ClusterView(props: ClusterProps) {
  const { timeline, lab, tick, events, at, cuts, editor, isStale, chosen, setChosen } = props;
  const { scope } = lab;
  const { steps, tracks, timers } = timeline;
  const nodes = tracks.length;
  const stage = useRef<HTMLDivElement>(null);
  const planned = cuts?.planned ?? [];
  const [cut, unplugged] = [cutLinks(planned, tick), unpluggedIn(planned, tick)];
  const drawn = at === null ? { step: tick, moved: null } : momentAfterEvent(events, at, scope);
  const event = events[at ?? -1];
  const hasMessages = scope.message_types.length > 0;
  // A cut begins after the events of this step. In a lab without messages, it already affects the
  // operation of this step.
  const next = cutStep(tick, steps, at !== null && hasMessages);
  const pressed = (node: number, other: number | null) =>
    pressedState(cut, unplugged, nodes, node, other);
  const toggleCut = (node: number, other: number | null) => {
    const isCut = pressed(node, other) !== true;
    editor.switchCut({ node, other, isCut, at: isCut ? next : tick });
  };
  const close = (isBack: boolean) => {
    if (isBack) stage.current?.querySelector<SVGElement>("[aria-expanded=true]")?.focus();
    setChosen(null);
  };
  const shown = (node: number) => nodeAppearance(timeline, lab, node, drawn);
  const leads = (node: number) =>
    scope.leader === undefined ? shown(node).isLeading : scope.leader === node;
  const termOf = (node: number) => shown(node).reign ?? "";
  /** Suggests what to try at this moment of the run. */
  const hint = (): string => {
    const { row_name } = scope;
    const all = tracks.map((_, node) => node);
    const [off, leaders] = [all.find((node) => pressed(node, null) === true), all.filter(leads)];
    if (cuts?.of !== "links") return `Click a ${row_name} to change the run.`;
    const [old, current] = leaders.toSorted((a, b) =>
      termOf(a).localeCompare(termOf(b), "en", { numeric: true }),
    );
    const stale = all.find((node) => shown(node).isStale);
    if (old !== undefined && current !== undefined) {
      return `${capitalise(row_name)} ${old} doesn't know that ${row_name} ${current} replaced it. That is safe: no quorum accepts its new commands.`;
    }
    if (stale !== undefined) {
      return `${capitalise(row_name)} ${stale}'s ${timeline.support?.word}s are stale: it is still in ${termOf(stale)}, and most ${row_name}s are in a later one.`;
    }
    if (off !== undefined) {
      return `Keep playing to see what the others do. Click ${row_name} ${off} to plug it in again.`;
    }
    if (leaders.length === 1) {
      return `Try it: click the leader, ${row_name} ${leaders[0]}, and unplug it. Or click a link to cut it.`;
    }
    return `Click a ${row_name} or a link to change the run.`;
  };
  const actionsOf = (node: number): Action[] => {
    const isLeading = leads(node);
    const timer = timers[node];
    const deadline = timer === undefined ? 0 : Number(valueAt(timer, tick));
    // A plan of nodes has only one cut, which ends for all of them at once.
    const isShared = cuts?.of === "nodes" && unplugged.size > 1;
    const plugIn = isShared ? `Plug in all ${scope.row_name}s` : "Plug it in";
    const actions: Action[] = [
      [pressed(node, null) === true ? plugIn : "Unplug it", () => toggleCut(node, null)],
    ];
    const side = minorityFrom(node, nodes);
    if (cuts?.of === "links" && side.length > 1) {
      const split = `Split off ${nounWithIds(scope.row_name, side)}`;
      actions.push([split, () => editor.switchCut({ side, at: next })]);
    }
    // The other actions depend on the node's role and timer, which may differ in the new run.
    if (isStale) return actions;
    if (isLeading && tick + 1 < steps && cuts !== null && valueAt(cuts.recipients, tick) === node) {
      actions.push(["Send it a request", () => editor.request(tick + 1)]);
    }
    if (!isLeading && deadline > next && deadline < steps && cuts?.of === "links") {
      const silence = () => editor.silence(node, { from: next, until: deadline });
      actions.push(["Block its messages until it times out", silence]);
    }
    return actions;
  };
  const canCut = cuts !== null && cuts.of !== null;
  const onNode = (node: number) => setChosen(chosen === node ? null : node);
  const onLink = cuts?.of === "links" ? toggleCut : null;
  return (
    <div class="cluster" ref={stage}>
      <Stage
        {...{ timeline, lab, cut, ...drawn }}
        event={event ?? null}
        controls={canCut ? { chosen, pressed, onNode, onLink } : null}
      />
      {chosen !== null && canCut && (
        <NodeMenu
          {...{ nodes, close }}
          node={chosen}
          name={`${scope.row_name} ${chosen}`}
          actions={actionsOf(chosen)}
        />
      )}
      <p class="hint">
        {editor.error ?? hint()}{" "}
        {editor.error !== null && cuts?.of === "nodes" && (
          <button type="button" onClick={() => editor.removeCut(tick)}>
            Remove that cut
          </button>
        )}
      </p>
    </div>
  );
}

/** Returns the largest minority of consecutive nodes that starts at `node`, wrapping around. */
function minorityFrom(node: number, nodes: number): readonly number[] {
  const size = Math.floor((nodes - 1) / 2);
  return Array.from({ length: size }, (_, i) => (node + i) % nodes).sort((a, b) => a - b);
}

type Action = readonly [words: string, act: () => void];

interface MenuProps {
  nodes: number;
  node: number;
  name: string;
  actions: readonly Action[];
  /** Closes the menu. If `isBack` is true, focus returns to the menu's node. */
  close(isBack: boolean): void;
}

function NodeMenu({ nodes, node, name, actions, close }: MenuProps) {
  const menu = useRef<HTMLFieldSetElement>(null);
  const { places, width, height, radius } = layOutNodes(nodes);
  const { x, y } = places[node] as { x: number; y: number };
  useLayoutEffect(
    () => menu.current?.querySelector("button")?.focus({ preventScroll: true }),
    [node],
  );
  return (
    <fieldset
      ref={menu}
      class="node-menu"
      aria-label={name}
      style={{ "--x": x / width, "--y": (y + radius) / height }}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.stopPropagation();
        close(true);
      }}
      onFocusOut={({ relatedTarget }) => {
        const isInside = menu.current?.contains(relatedTarget as Node | null) === true;
        // Leave clicks on nodes to `onNode`, which toggles the menu itself.
        if (!isInside && (relatedTarget as Element | null)?.closest(".node") == null) close(false);
      }}
    >
      {actions.map(([words, act]) => (
        <button
          key={words}
          type="button"
          onClick={() => {
            close(true);
            act();
          }}
        >
          {words}
        </button>
      ))}
    </fieldset>
  );
}
