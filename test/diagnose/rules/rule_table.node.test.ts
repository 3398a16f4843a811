import { describe, expect, test } from "vitest";
import { manualFiles } from "../../../src/build/manual_pages.ts";
import { checkIds, rulesOfPage } from "../../../src/build/rule_table.ts";
import { pathsFrom, pathsTo } from "../../../src/diagnose/rules/rule_paths.ts";
import {
  findRule,
  ruleStepsOf,
  stepOf,
  stepsOfBug,
} from "../../../src/diagnose/rules/rule_table.ts";
import { anyOf } from "../../../src/diagnose/rules/suspect.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { RULES } from "../../../src/labs/mutations/generated/rules.js";
import { type RuleId, ruleOfSection } from "../../../src/labs/parts/rule_id.ts";

const PAGE = `# Lab

## Node state

| field | meaning |
| --- | --- |
| count | how many |

**\`add(n)\`**: <!-- bugs: toy-never-adds -->

1. count += n. <!-- bugs: toy-adds-one toy-subtracts -->
2. If count > 9:
   - send \`Full{}\`.

## Handlers

### Put{n}

Ignored unless n > 0.

- **Leader**: \`add(n)\`.
`;

test("a specification page is parsed into rules and steps with ids", () => {
  const rules = rulesOfPage("toy", PAGE);
  expect(rules.map(({ id, kind }) => [id, kind])).toEqual([
    ["toy#Node-state", "section"],
    ["toy#add", "procedure"],
    ["toy#Handlers", "section"],
    ["toy#Put", "handler"],
  ]);
  expect(rules.flatMap(({ steps }) => steps)).toMatchObject([
    { id: "toy#Node-state.count" },
    { id: "toy#add.a", bugs: ["toy-never-adds"] },
    {
      id: "toy#add.1",
      text: "1. count += n.",
      names: ["count"],
      bugs: ["toy-adds-one", "toy-subtracts"],
    },
    { id: "toy#add.2", parent: "toy#add.a", condition: "if" },
    { id: "toy#add.2.a", parent: "toy#add.2" },
    { id: "toy#Put.a", condition: "stop" },
    { id: "toy#Put.Leader", calls: ["toy#add"] },
  ]);
});

test("the build rejects a step id that isn't in the specification", () => {
  const check = (id: RuleId) => () =>
    checkIds("toy", { sets: { count: [id] } }, rulesOfPage("toy", PAGE));
  expect(check("toy#add.1")).not.toThrow();
  expect(check("toy#add.3")).toThrow(
    /toy\/rule_steps\.ts: the specification has no step toy#add\.3/,
  );
});

const pages = await manualFiles("", "");

test("every rule and step has exactly one anchor in its page, and headings keep theirs", () => {
  const ids = RULES.flatMap(({ id, steps }) =>
    steps.length > 0 ? [id, ...steps.map((step) => step.id)] : [],
  );
  for (const id of [...ids, "raft#node-state", "zab#commite-z"]) {
    const [page, anchor] = id.split("#");
    const markup = String(pages.get(`/specification/${page}.html`));
    expect(markup.split(` id="${anchor}"`).length - 1, id).toBe(1);
  }
});

test("bug markers appear neither in quoted rules nor in the served manual", () => {
  const leaking = [...pages].filter(([, text]) => /!-- ?bugs/.test(String(text)));
  expect(leaking.map(([path]) => path)).toEqual([]);
  expect(JSON.stringify(RULES)).not.toContain("<!--");
});

test("in the served manual, a known bug links to its step instead of the heading", () => {
  const markup = String(pages.get("/specification/zab.html"));
  expect(markup).toContain('<a href="#become_leader.3">become_leader, step 3</a>');
  expect(markup).toContain('<a href="/specification/kernel#splitmix64.c">splitmix64</a>');
});

// A step's id contains its position, so these tests notice a step that was inserted or moved.
describe.each(LABS)("the rule table of $id", (lab) => {
  const { sends = {}, sets = {}, hidden = [] } = ruleStepsOf(lab);
  const steps = RULES.filter(
    ({ id, kind }) => id.startsWith(`${lab.id}#`) && kind !== "section",
  ).flatMap((rule) => rule.steps);

  test("names the handler of each message, and exactly the steps that send it", () => {
    const sent = Object.keys(sends).map((key) => key.split(" ")[0]);
    expect(new Set(sent)).toEqual(new Set(lab.scope.message_types));
    for (const { name, section } of lab.messages ?? []) {
      expect(findRule(ruleOfSection(`${lab.id}.md, "${section}"`) ?? "#")?.kind).toBe("handler");
      const sending = steps.filter(({ text }) => text.includes(`\`${name}{`)).map(({ id }) => id);
      expect(sends[name]?.toSorted()).toEqual(sending.toSorted());
    }
  });

  test("lists every step that assigns a field, and only steps that mention it", () => {
    for (const [key, ids] of Object.entries(sets)) {
      const name = key.replace("last_zxid", "history").replace(" ", " = ");
      for (const id of ids) expect(stepOf(id)?.text, id).toMatch(name === "log" ? /entry/ : name);
      const assigning = new RegExp(`\\b${name}(\\[\\w+\\])? \\+?= `);
      const others = steps.filter(({ id, text }) => assigning.test(text) && !ids.includes(id));
      expect(others, key).toEqual([]);
    }
    expect(hidden.filter((name) => sets[name] === undefined)).toEqual([]);
  });

  test("marks a step for each known bug", () => {
    expect(lab.bugs.filter(({ id }) => stepsOfBug(lab.id, id).length === 0)).toEqual([]);
  });
});

test.each<[RuleId, string, string[]]>([
  ["raft#on_tick", "RequestVote", ["on_tick.Follower", "start_election.3"]],
  ["paxos#Promise", "Accept", ["Promise.3", "win.3", "propose_at.3"]],
  ["paxos#Accept", "Accepted", ["Accept.a"]],
  ["zab#Vote", "NewEpoch", ["Vote.2", "try_elect.a", "become_leader.6"]],
  ["zab#Cluster-loop", "Propose", ["Cluster-loop.Inject", "propose.3"]],
  ["raft#AppendReply", "AppendEntries", ["AppendReply.b", "replicate.a"]],
])("the path from %s to sending %s has one step per rule", (running, type, steps) => {
  const lab = findLab(running.split("#")[0] ?? "");
  const [path] = pathsTo(pathsFrom(lab, running), anyOf(ruleStepsOf(lab).sends?.[type]));
  expect(path?.steps).toEqual(steps.map((step) => `${lab.id}#${step}`));
});
