// The Create screen: guided set-ups, and a catalogue of agents with a form for each.

import { catalogue } from "./catalogue.js";
import { el } from "./dom.js";
import { assignments, fields, form, load, parameterFields, proposeBatch, valuesOf } from "./forms.js";
import { GUIDES } from "./guides.js";
import { needsFenceDevice, part, resource } from "./live.js";
import { post, show } from "./orders.js";

export const title = "Create";
export const role = "administrator";

const NAME = { name: "id", label: "Name", required: true, help: "Letters, digits, '-', '_' and '.'." };
const ANY_NODE = "Any node";
const COMMON_FENCE_PARAMETERS = ["ip", "username", "password", "community", "lanplus", "devices"];

let screen;
let agents = [];

const isFenceDevice = (agent) => agent.startsWith("stonith:");
const showOverview = () => { location.hash = "overview"; };

export function open(content) {
  screen = content;
  load(screen, async () => {
    agents = (await post("api/agents", {})).map((line) => line.split("\t")[0]);
    const choose = (agent) => page(agent, () => agentForm(agent));
    const services = GUIDES.map((guide) => card(guide.title, guide.summary, () => [guideForm(guide)]));
    const device = card("Fence device", "Switches a failed node off. It is tested once it is created.", () => catalogue(agents.filter(isFenceDevice), choose));
    const first = needsFenceDevice();
    return [el("h2", {}, "Guided set-ups"),
      first ? el("p", {}, "Begin with a fence device. Without one, the cluster cannot safely take over from a failed node.") : "",
      el("div", { class: "cards" }, first ? [device, ...services] : [...services, device]),
      el("h2", {}, "Agent catalogue"), ...catalogue(agents.filter((agent) => !isFenceDevice(agent)), choose)];
  });
}

function card(heading, summary, produce) {
  const onclick = () => page(heading, () => [el("p", {}, summary), ...produce()]);
  return el("button", { type: "button", onclick }, el("strong", {}, heading), el("span", { class: "quiet" }, summary));
}

async function page(heading, produce) {
  const content = el("section", {});
  screen.replaceChildren(el("div", { class: "bar" }, el("h2", {}, heading),
    el("button", { type: "button", class: "small", onclick: () => open(screen) }, "Back")), content);
  await load(content, produce);
  content.querySelector("input")?.focus();
}

function guideForm(guide) {
  const group = { ...NAME, label: "Service name", help: "The name of a new group, or of a group to extend." };
  const node = { name: "node", label: "Preferred node", options: [ANY_NODE, ...(part("nodes") ?? []).map(({ name }) => name)] };
  return form(fields([group, ...guide.fields(agents), node]), (values) => {
    const commands = guide.members(values).map((member) =>
      ["resource", "create", `${values.id}-${member.suffix}`, member.agent, ...assignments(member.parameters), "--group", values.id]);
    if (values.node !== ANY_NODE) commands.push(["constraint", "location", values.id, "prefers", `${values.node}=100`]);
    proposeBatch(`Create ${values.id}`, commands, { done: showOverview });
  });
}

async function agentForm(agent) {
  const { description, parameters } = await post("api/agent", { agent });
  const fence = isFenceDevice(agent);
  const groups = (part("resources") ?? []).filter((id) => resource(id)?.kind === "group");
  const general = fields([NAME, fence
    ? { name: "targets", label: "Nodes", required: true, help: "The nodes that it fences: node1 for an IPMI controller, or node1:1;node2:2 with outlets." }
    : { name: "group", label: "Group", choices: groups, help: "Adds it to the end of a new or existing group." }]);
  const specific = parameterFields(parameters, fence ? COMMON_FENCE_PARAMETERS : []);
  const submit = () => {
    const { id, group, targets } = valuesOf(general);
    const command = [fence ? "stonith" : "resource", "create", id, agent, ...assignments(valuesOf(specific))];
    if (fence) command.push(`pcmk_host_${targets.includes(":") ? "map" : "list"}=${targets}`);
    if (group) command.push("--group", group);
    proposeBatch(`Create ${id}`, [command], { parameters, done: fence ? () => testFencing(id) : showOverview });
  };
  return [el("p", {}, description), form([general, specific], submit)];
}

/** Makes every node log in to the devices and read their outlets. Nothing is switched. */
function testFencing(id) {
  const result = el("div", { class: "content" });
  showOverview();
  show(`Testing ${id}`, el("p", {}, `${id} was created. All nodes now query it, without switching any power.`), result);
  load(result, async () => {
    const drill = await post("api/order", { kind: "CLUSTER", verb: "drill", run: "yes" });
    return [el("pre", { tabindex: "0" }, drill.text), el("p", { role: "status", class: drill.exit === 0 ? "" : "problem" },
      drill.exit === 0 ? "The test passed." : "Not every node can be fenced yet. Add a device, or edit this one from the overview.")];
  });
}
