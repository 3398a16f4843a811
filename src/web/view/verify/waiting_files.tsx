import { plural } from "../../../base/text/plural.ts";
import { dropped, useSession } from "../parts/session.ts";

/** Names the files that were dropped while the run was incomplete or invalid. */
export function WaitingFiles() {
  const { waiting, dispatch } = useSession();
  if (waiting === null) return null;
  const { roots } = waiting;
  const name = roots.length === 1 ? roots[0]?.name : plural(roots.length, "file");
  return (
    <p class="actions waiting" role="status">
      Complete or correct your run, then:
      <button type="button" onClick={() => dispatch(dropped(roots))}>
        Check {name}
      </button>
    </p>
  );
}
