/**
 * Preloaded into an exam by measured_exam.ts, to save internal measurements to probe.json. This is
 * plain JavaScript, because loading Node's type stripping would be measured too.
 */
const { subscribe } = process.getBuiltinModule("node:diagnostics_channel");
const { readFileSync, writeFileSync } = process.getBuiltinModule("node:fs");

const TICKS_PER_SECOND = 100;
const starts = [];
let launcher = null;
let causeSeconds = null;

/** The user and system time of the launcher and its finished child processes. */
function launcherSeconds() {
  const stat = readFileSync(`/proc/${launcher.pid}/stat`, "utf8");
  const fields = stat.replace(/^.*\) /, "").split(" ");
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_SECOND;
}

function shellLine({ line, env: { MALLOC_PERTURB_: fill } }) {
  return fill === undefined ? line : `MALLOC_PERTURB_=${fill} ${line}`;
}

// Record each command sent to the launcher, the only child with a `send` method. Node announces a
// child before assigning `send`, so intercept the assignment.
subscribe("child_process", ({ process: child }) => {
  let send;
  const record = (message) => {
    if ("line" in message) starts.push(shellLine(message));
    return send.call(child, message);
  };
  Object.defineProperty(child, "send", {
    get: () => record,
    set(original) {
      [launcher, send] = [child, original];
    },
  });
});

const write = process.stderr.write.bind(process.stderr);
process.stderr.write = (text) => {
  const { user, system } = process.cpuUsage();
  if (/^#? +cause /m.test(text)) causeSeconds ??= (user + system) / 1e6 + launcherSeconds();
  return write(text);
};

process.on("exit", (code) => {
  const probe = { code, starts, causeSeconds, launcherSeconds: launcherSeconds() };
  writeFileSync("probe.json", JSON.stringify(probe));
});
