/**
 * Drives the installed Firefox over WebDriver BiDi (https://w3c.github.io/webdriver-bidi/).
 * playwright-core can't: it needs its own patched build.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findExecutable } from "./find_executable.ts";

/** Turns off Firefox's own network services. With DNS off, any others can't find their hosts. */
const PREFERENCES = {
  "app.normandy.enabled": false,
  "app.update.disabledForTesting": true,
  "browser.newtabpage.enabled": false,
  "browser.region.network.url": "",
  "browser.startup.page": 0,
  "datareporting.healthreport.uploadEnabled": false,
  "datareporting.policy.dataSubmissionEnabled": false,
  "dom.push.connection.enabled": false,
  "extensions.systemAddon.update.enabled": false,
  "extensions.update.enabled": false,
  "media.gmp-manager.updateEnabled": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "network.dns.disabled": true,
  "services.settings.server": "data:,#remote-settings-dummy/v1",
  "toolkit.telemetry.enabled": false,
};

/** WebDriver's code for the key that pastes together with V: Command on macOS, else Control. */
const PASTE_MODIFIER = process.platform === "darwin" ? "\uE03D" : "\uE009";

export interface Firefox {
  readonly version: string;
  /** Loads a page in the only tab. */
  open(url: string): Promise<void>;
  /** Evaluates an expression in the page, and returns its value as a string. */
  evaluate(expression: string): Promise<string>;
  click(selector: string): Promise<void>;
  /** Pastes text from the clipboard into the focused element. */
  paste(text: string): Promise<void>;
  chooseFile(selector: string, path: string): Promise<void>;
  close(): Promise<void>;
}

/** Starts a headless Firefox with an empty profile. Throws if none is installed. */
export async function startFirefox(): Promise<Firefox> {
  const executable = findExecutable(["firefox-esr", "firefox"]);
  if (executable === null) {
    throw new Error("Firefox is missing: apt-get install firefox-esr, or any Firefox on the PATH");
  }
  const profile = mkdtempSync(join(tmpdir(), "assay-firefox-"));
  const lines = Object.entries(PREFERENCES).map(
    ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`,
  );
  writeFileSync(join(profile, "user.js"), lines.join(""));
  const flags = ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0"];
  const child = spawn(executable, flags, {
    stdio: ["ignore", "ignore", "pipe"],
    // Without this variable, a release build ignores services.settings.server.
    env: { ...process.env, HOME: profile, MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" },
  });
  const exited = once(child, "exit");
  const close = async () => {
    child.kill();
    await exited;
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    return { ...(await openSession(await connect(await readAddress(child)))), close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Reads the WebSocket address that Firefox prints once it accepts commands. */
function readAddress(child: ChildProcess): Promise<string> {
  let stderr = "";
  return new Promise((resolve, reject) => {
    child.stderr?.on("data", (chunk) => {
      stderr += chunk;
      const address = /ws:\S+(?=\s)/.exec(stderr)?.[0];
      if (address !== undefined) resolve(address);
    });
    child.on("exit", () => reject(new Error(`Firefox exited before it was ready:\n${stderr}`)));
  });
}

/** Sends a command and returns its result. Rejects if the command fails or Firefox exits. */
type Send = <Result>(method: string, params: object) => Promise<Result>;

async function connect(address: string): Promise<Send> {
  const socket = new WebSocket(`${address}/session`);
  const closed = once(socket, "close").then(() => {
    throw new Error("Firefox closed the connection");
  });
  await Promise.race([once(socket, "open"), closed]);
  const responses = new EventTarget();
  socket.addEventListener("message", ({ data }) => {
    const detail = JSON.parse(data);
    responses.dispatchEvent(new CustomEvent(String(detail.id), { detail }));
  });
  let nextId = 0;
  return async (method, params) => {
    const id = nextId++;
    socket.send(JSON.stringify({ id, method, params }));
    const [{ detail }] = await Promise.race([once(responses, String(id)), closed]);
    if (detail.type === "error") throw new Error(`${method} failed: ${detail.message}`);
    return detail.result;
  };
}

interface Evaluation {
  readonly result?: { readonly value?: unknown; readonly sharedId?: string };
  readonly exceptionDetails?: { readonly text: string };
}

async function openSession(send: Send): Promise<Omit<Firefox, "close">> {
  const { capabilities } = await send<{ capabilities: { browserVersion: string } }>("session.new", {
    capabilities: {},
  });
  const { context } = await send<{ context: string }>("browsingContext.create", { type: "tab" });
  const evaluate = async (expression: string) => {
    const params = { expression, target: { context }, awaitPromise: true, userActivation: true };
    const { result, exceptionDetails } = await send<Evaluation>("script.evaluate", params);
    if (result === undefined) throw new Error(`${expression} threw ${exceptionDetails?.text}`);
    return result;
  };
  const find = async (selector: string) => {
    const { sharedId } = await evaluate(`document.querySelector(${JSON.stringify(selector)})`);
    if (sharedId === undefined) throw new Error(`the page has no ${selector}`);
    return { sharedId };
  };
  const perform = (type: "key" | "pointer", actions: readonly object[]) =>
    send<void>("input.performActions", { context, actions: [{ type, id: type, actions }] });
  return {
    version: capabilities.browserVersion,
    open: (url) => send("browsingContext.navigate", { context, url, wait: "complete" }),
    evaluate: async (expression) => String((await evaluate(expression)).value),
    async click(selector) {
      const origin = { type: "element", element: await find(selector) };
      await perform("pointer", [
        { type: "pointerMove", x: 0, y: 0, origin },
        { type: "pointerDown", button: 0 },
        { type: "pointerUp", button: 0 },
      ]);
    },
    async paste(text) {
      await evaluate(`navigator.clipboard.writeText(${JSON.stringify(text)})`);
      const keys = [PASTE_MODIFIER, "v"];
      await perform("key", [
        ...keys.map((value) => ({ type: "keyDown", value })),
        ...keys.map((value) => ({ type: "keyUp", value })),
      ]);
    },
    async chooseFile(selector, path) {
      await send("input.setFiles", { context, element: await find(selector), files: [path] });
    },
  };
}
