import { useCallback, useRef, useState } from "preact/hooks";
import { sha256Hex } from "../../../base/sha256.ts";
import { utf8Bytes } from "../../../base/utf8_bytes.ts";
import type { LabPreview, ServedPreview } from "../../../report/exam/lab_previews.ts";
import { namesRun, type Subject } from "../../../report/page_url.ts";
import type { HashChoice, HashChoices } from "../../engine/log_choices.ts";
import type { PasteAction } from "../../engine/resolve_paste.ts";
import { chooseLabForText, labOfCommand } from "../../model/run_command.ts";
import { fileSubmission, type NewSubmission, type Refusal } from "./new_submission.ts";
import type { LogSource } from "./paste_source.ts";
import { interpretPaste, lookUpFlags } from "./pasted_text.ts";

export interface PasteInput {
  /** The hashes of a pasted log, while the user has to choose one. */
  readonly choices: HashChoices | null;
  /** Reads text that was pasted onto the page, and acts on it. */
  takeText(text: string): void;
  /** Acts on text that has been read. */
  takePaste(action: PasteAction, text: string): void;
  takeChoice(hash: HashChoice): void;
  /** Submits a hash from a log. */
  takeLoggedHash(source: LogSource, subject: Subject | null): void;
  /** Closes the choices, and abandons text that is still being read. */
  dismissPaste(): void;
}

/** Turns pasted text into a submission, a run to show, or a question. */
export function usePasteInput({
  labs,
  served,
  homeLab,
  openLab,
  chosen,
  remember,
  submit,
  onCommand,
  onSubject,
  onError,
}: {
  labs: readonly LabPreview[];
  served: readonly ServedPreview[];
  homeLab: string;
  /** The id of the lab whose page is open; null on the home page. */
  openLab: string | null;
  /** The subject that a new submission is checked against; null if it has to be recognised. */
  chosen: Subject | null;
  /** Makes a subject the `chosen` one, without showing it. */
  remember(subject: Subject): void;
  submit(next: NewSubmission | Refusal): void;
  /** Receives a command that runs a built-in lab's program. */
  onCommand(text: string): Promise<void>;
  onSubject(subject: Subject): void;
  onError(detail: string | null): void;
}): PasteInput {
  const [choices, setChoices] = useState<HashChoices | null>(null);
  /** Counts pastes, so that a slow one never replaces a newer submission. */
  const pastes = useRef(0);
  const dismissPaste = useCallback(() => {
    pastes.current++;
    setChoices(null);
  }, []);
  const allLabs = [...served, ...labs];
  const lab = allLabs.find(({ id }) => id === (openLab ?? homeLab)) ?? (labs[0] as LabPreview);

  /** Prefers the run that the text specifies, which later submissions then use too. */
  const adopt = (subject: Subject | null) => {
    if (subject !== null && namesRun(subject)) remember(subject);
    return subject ?? chosen;
  };
  const submitHash = (sha256: string, subject: Subject | null, source?: LogSource) =>
    submit({ held: null, runLog: null, address: { subject, sha256 }, source });
  const takeLoggedHash = (source: LogSource, subject: Subject | null) =>
    submitHash(source.sha256, subject && adopt(subject), source);

  const act = async (action: PasteAction, text: string) => {
    const name = "the pasted text";
    switch (action.kind) {
      case "link":
        location.hash = action.fragment;
        return;
      case "run-log":
        return submit(
          fileSubmission({ name, of: action.of, runLog: utf8Bytes(text) }, chosen, labs, served),
        );
      case "dump":
        return submit(
          fileSubmission({ name, dump: utf8Bytes(text) }, adopt(action.subject), labs, served),
        );
      case "listing": {
        const file = { name: "the decoded hex listing", dump: action.dump };
        const source = { kind: "listing", sha256: await sha256Hex(action.dump) } as const;
        return submit({ ...fileSubmission(file, adopt(action.subject), labs, served), source });
      }
      case "hash":
        return submitHash(action.sha256, adopt(action.subject));
      case "picked":
        return takeLoggedHash(
          { ...action.hash, kind: "log", isPicked: true, failures: action.failures },
          action.hash.run?.subject ?? chosen,
        );
      case "choices":
        onError(null);
        return setChoices(action.choices);
      case "flags":
        if (labOfCommand(text, labs) !== undefined) return onCommand(text);
        return onSubject((await lookUpFlags(text, chooseLabForText(text, lab, allLabs))).subject);
    }
  };
  const showError = ({ message }: Error) => onError(message);
  return {
    ...{ choices, dismissPaste, takeLoggedHash },
    takePaste: (action, text) => void act(action, text).catch(showError),
    takeChoice(hash) {
      // If the list offers scenarios, a hash without one is to be inferred.
      const subject = hash.run?.subject ?? (choices?.runs ? null : chosen);
      takeLoggedHash({ ...hash, kind: "log", isPicked: false }, subject);
    },
    takeText(text) {
      if (text === "") return;
      dismissPaste();
      const turn = pastes.current;
      const context = { labs: allLabs, lab, isLabOpen: openLab !== null, chosen, isTyped: false };
      interpretPaste(text, context)
        .then((action) => (turn === pastes.current ? act(action, text) : undefined))
        .catch((error) => turn === pastes.current && showError(error));
    },
  };
}
