import type { VNode } from "preact";
import type { Scenario } from "../../labs/lab.ts";
import type { FirstLab } from "../../report/exam/first_labs.ts";
import { type FirstElection, firstElection } from "../model/first_election.ts";
import { Frame } from "./frame.tsx";
import { ElectionPicture } from "./verify/election.tsx";
import { shownFirst, Welcome } from "./verify/welcome.tsx";

const nothing = (): void => {};

/**
 * The first screen, which the build writes into the HTML, and the data of its election. `App` renders the same with working
 * buttons.
 */
export function firstScreen(
  labs: readonly FirstLab[],
  scenario: Scenario,
): { readonly view: VNode; readonly election: FirstElection } {
  const election = firstElection(scenario);
  const picture = (
    <ElectionPicture election={election} at={0}>
      <Button name="Pause" />
    </ElectionPicture>
  );
  const view = (
    <Frame tab="verify" kept={{ subject: shownFirst(labs) }} theme={<Button name="Theme: auto" />}>
      <Welcome
        labs={labs}
        fault={null}
        election={picture}
        onFiles={nothing}
        onExample={nothing}
        onScript={nothing}
        onTwoFiles={nothing}
      />
    </Frame>
  );
  return { view, election };
}

function Button({ name }: { name: string }) {
  return (
    <button type="button" class="quiet">
      {name}
    </button>
  );
}
