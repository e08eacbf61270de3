// What would happen if: the cluster's own scheduler plans for something that did not happen, and nothing changes.

import { command, el, some, table, line } from "./dom.js";
import { part, resource } from "./live.js";
import { post } from "./orders.js";
import { plural } from "./words.js";

export const title = "What if";

const FATES = [["", "no change"], ["lost", "is lost"], ["down", "shuts down cleanly"], ["standby", "goes to standby"], ["up", "comes online"]];
const STEPS = 40;
const SERVICES = 60;
const fates = new Map(); // by node
const failures = new Map(); // operations to pretend, by what they are called here

export function open(box) {
  const answer = el("div", { id: "answer", "aria-live": "polite" });
  const nodes = (part("nodes") ?? []).map((node) => {
    const fate = el("select", { "aria-label": `Simulated event for ${node.name}` },
      FATES.map(([value, text]) => el("option", { value, selected: (fates.get(node.name) ?? "") === value }, text)));
    fate.addEventListener("change", () => fates.set(node.name, fate.value));
    return el("li", {}, el("strong", {}, node.name), fate);
  });
  box.append(el("p", {}, "Simulate node events and service failures to see what the scheduler would do. The cluster is not changed."),
    el("ul", { class: "fates" }, nodes), failing(),
    el("div", { class: "buttons left" }, el("button", { type: "button", class: "main", onclick: () => ask(answer) }, "Simulate")),
    answer);
}

/** Every part that runs, on each node where it does. */
function running() {
  const found = new Map();
  const look = (id) => {
    const service = resource(id);
    if (!service) return;
    if (service.kind === "primitive" && !service.agent.startsWith("stonith:")) {
      Object.keys(service.places).forEach((node) => found.set(`${id} on ${node}`, `${id}_monitor_10000@${node}=1`));
    }
    service.members.forEach(look);
  };
  (part("resources") ?? []).forEach(look);
  return found;
}

function failing() {
  const list = el("ul", { class: "failing" });
  const known = running();
  const draw = () => list.replaceChildren(...[...failures.keys()].map((name) => el("li", { class: "chip bad" }, `${name} fails `,
    el("button", { type: "button", class: "link", "aria-label": `Remove ${name}`, onclick: () => { failures.delete(name); draw(); } }, "×"))));
  const input = el("input", { list: "running", id: "fail", autocomplete: "off", spellcheck: "false", placeholder: "Enter a service" });
  const add = () => {
    if (!known.has(input.value)) return;
    failures.set(input.value, known.get(input.value));
    input.value = "";
    draw();
  };
  input.addEventListener("input", add);
  draw();
  return el("div", { class: "bar" }, el("label", { for: "fail" }, "Simulate a failure of:"), input,
    el("datalist", { id: "running" }, [...known.keys()].map((name) => el("option", { value: name }))), list);
}

async function ask(answer) {
  const nodes = (fate) => [...fates].filter(([, f]) => f === fate).map(([node]) => node).join("\n");
  answer.replaceChildren(el("p", {}, "Computing the plan…"));
  try {
    const said = await post("api/what-if", {
      lost: nodes("lost"), down: nodes("down"), standby: nodes("standby"), up: nodes("up"), fail: [...failures.values()].join("\n"),
    });
    answer.replaceChildren(command(said.command), ...(said.exit === 0 ? outcome(said.result) : [el("pre", {}, said.text)]));
  } catch (refusal) {
    answer.replaceChildren(el("p", { class: "problem" }, refusal.message));
  }
}

function step(action) {
  const { source, dest, node, reason } = action;
  if (action.element === "node_action") return `${action.task} ${node}${reason ? `: ${reason}` : ""}`;
  const where = dest ? ` from ${source} to ${dest}` : node ? ` on ${node}` : "";
  return `${action.action} ${action.resource}${where}${reason ? `: ${reason}` : ""}${action.blocked ? " (blocked)" : ""}`;
}

/** For each service the places of its parts, by their ids. */
function places(items, outer, found = new Map()) {
  for (const item of items ?? []) {
    const service = outer ?? item.id;
    if (item.element === "resource") {
      const parts = found.get(service) ?? found.set(service, new Map()).get(service);
      const nodes = (item.children ?? []).filter((c) => c.element === "node").map((c) => c.name);
      parts.set(item.id, [...(parts.get(item.id) ?? []), ...nodes].sort());
    } else {
      places(item.children, service, found);
    }
  }
  return found;
}

const together = (parts) => [...new Set([...parts.values()].flat())].sort().join(", ");
const whole = (parts) => JSON.stringify([...parts]);

function outcome(result) {
  const steps = result.actions ?? [];
  const before = places(result.cluster_status?.resources);
  const after = places(result.revised_cluster_status?.resources);
  const none = new Map();
  const moved = [...after].filter(([id, parts]) => whole(parts) !== whole(before.get(id) ?? none));
  const rows = (shown) => table(["Service", "Before", "After"], shown.map(([id, parts]) => {
    const gone = [...parts.values()].filter((nodes) => nodes.length === 0).length;
    const then = together(parts);
    return line(id, together(before.get(id) ?? none) || "stopped",
      then ? `${then}${gone ? `, ${plural(gone, "resource")} stopped` : ""}` : el("strong", { class: "nowhere" }, "stopped"));
  }));
  const stay = plural(after.size - moved.length, "service");
  return [
    el("h2", {}, steps.length ? "Planned actions" : "No actions needed"),
    steps.length ? some(steps, STEPS, (shown) => el("ol", { class: "steps" }, shown.map((s) => el("li", {}, step(s))))) : "",
    el("h2", {}, "Resulting placement"),
    moved.length ? some(moved, SERVICES, rows) : "",
    el("p", { class: "quiet" }, `${stay} would stay unchanged.`),
  ].filter((part) => part !== "");
}
