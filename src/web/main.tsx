import { type ComponentProps, options, render } from "preact";
import { markReady } from "./engine/early_input.ts";
import { App } from "./view/app.tsx";

// Run effects right after a render, not after the next frame. Until its effect is cleaned up, an outdated job can still deliver its
// result, and overwrite what the user has chosen since.
options.requestAnimationFrame = (runEffects) => queueMicrotask(runEffects);

const first = document.getElementById("first")?.textContent;
const page = document.getElementById("page");
// The static file lacks the served labs, which the Worker adds at "/". Beyond the free plan's daily limit, only the file answers.
if (location.pathname === "/index.html") {
  void fetch("/", { method: "HEAD" }).then(({ ok }) => ok && location.replace(`/${location.hash}`));
}
if (page !== null && first) {
  const data: ComponentProps<typeof App> = JSON.parse(first);
  render(<App {...data} />, page);
  markReady();
}
