import { useMemo } from "preact/hooks";
import type { Subject } from "../../../report/page_url.ts";
import { newId } from "../../model/session/store.ts";
import { checkDump, NO_VERIFICATION } from "../../model/session/verification.ts";
import { useNeeds, useSession } from "../parts/session.ts";

/** Checks and diagnoses a dump that isn't Verify's submission. */
export function useVerification(subject: Subject, held: { dump: Uint8Array } | null, _: null) {
  const { origin } = useSession().session.site;
  const submitted = useMemo(() => held && { id: newId(), bytes: held.dump }, [held?.dump]);
  return useNeeds((need) =>
    submitted ? checkDump(need, { subject, submitted, origin }) : NO_VERIFICATION,
  );
}
