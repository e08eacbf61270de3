// What would happen if: the cluster forecasts events that have not happened, and nothing changes.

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
  box.append(el("p", {}, "Simulate node events and service failures to see what the cluster would do. The cluster is not changed."),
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
    answer.replaceChildren(command(said.command), ...(said.exit === 0 ? outcome(said.result.data) : [el("pre", {}, said.text)]));
  } catch (refusal) {
    answer.replaceChildren(el("p", { class: "problem" }, refusal.message));
  }
}

function outcome({ plan, notes, services }) {
  const moved = services.filter(({ before, after, stopped }) => before.join() !== after.join() || stopped.length > 0);
  const rows = (shown) => table(["Service", "Before", "After"], shown.map(({ id, before, after, stopped }) => {
    const partly = stopped.length ? `, ${plural(stopped.length, "resource")} stopped` : "";
    return line(id, before.join(", ") || "stopped",
      after.length ? after.join(", ") + partly : el("strong", { class: "nowhere" }, "stopped"));
  }));
  const stay = plural(services.length - moved.length, "service");
  return [
    notes.length ? some(notes, STEPS, (shown) => el("div", {}, shown.map((note) => el("p", { class: "problem" }, note)))) : "",
    el("h2", {}, plan.length ? "Planned actions" : "No actions"),
    plan.length ? some(plan, STEPS, (shown) => el("ol", { class: "steps" }, shown.map((step) => el("li", {}, step)))) : "",
    el("h2", {}, "Resulting placement"),
    moved.length ? some(moved, SERVICES, rows) : "",
    el("p", { class: "quiet" }, `${stay} would stay unchanged.`),
  ].filter((part) => part !== "");
}
