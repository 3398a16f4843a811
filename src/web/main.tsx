import { options, render } from "preact";
import { startSession } from "./engine/browser_session.ts";
import { markReady } from "./engine/early_input.ts";
import { App } from "./view/app.tsx";
import { IS_LOCAL } from "./view/parts/copy.tsx";

// Run effects right after a render, not after the next frame. Otherwise an outdated job could
// deliver its result before its effect is cleaned up, overwriting the user's newer choice.
options.requestAnimationFrame = (runEffects) => queueMicrotask(runEffects);

const first = document.getElementById("first")?.textContent;
const page = document.getElementById("page");
// Redirect to "/", where the Worker adds the custom labs. Stay on this static file if the Worker is
// unavailable, as it is once the free plan's daily limit is reached.
if (location.pathname === "/index.html") {
  void fetch("/", { method: "HEAD" }).then(({ ok }) => ok && location.replace(`/${location.hash}`));
}
if (page !== null && first) {
  const { labs, served = [] } = JSON.parse(first);
  const controller = startSession({ labs, served, origin: IS_LOCAL ? null : location.origin });
  render(<App controller={controller} />, page);
  markReady();
}
