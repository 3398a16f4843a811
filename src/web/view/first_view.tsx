import type { ComponentChildren, VNode } from "preact";
import type { LabPreview } from "../../report/links/lab_previews.ts";
import { Frame } from "./frame.tsx";
import { PasteField } from "./verify/paste_field.tsx";
import { initialSubject, Welcome } from "./verify/welcome.tsx";

const noop = (): void => {};

/** A stand-in, because the build doesn't know the deployed URL. `App` uses the real origin. */
const DEFAULT_ORIGIN = "http://127.0.0.1:8787";

/** Renders the home page for the build to embed in the HTML. `App` later adds working buttons. */
export function firstScreen(labs: readonly LabPreview[]): VNode {
  const subject = initialSubject(labs);
  return (
    <Frame tab="verify" sharedState={{ subject }} theme={<Button>Theme: auto</Button>}>
      <Welcome
        labs={labs}
        served={[]}
        chosen={subject.lab}
        origin={DEFAULT_ORIGIN}
        Copy={({ label }) => (
          <Button>
            Copy<span class="unseen"> {label}</span>
          </Button>
        )}
        pasteBox={(lab) => <PasteField lab={lab} onFiles={noop} />}
        onLab={noop}
        onExample={noop}
        onScript={noop}
        onTwoFiles={noop}
      />
    </Frame>
  );
}

function Button({ children }: { children: ComponentChildren }) {
  return (
    <button type="button" class="quiet">
      {children}
    </button>
  );
}
