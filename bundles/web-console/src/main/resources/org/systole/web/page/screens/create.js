// The Create screen: guided set-ups, and a catalogue of agents with a form for each.

import { nodes, part, resource, services } from "../model/live.js";
import { assignments } from "../model/objects.js";
import { query } from "../model/queries.js";
import { loaded } from "../ui/elements.js";
import { batch, form, parameterChanges, parameterFields } from "../ui/form.js";
import { html, nothing } from "../ui/html.js";
import { catalogue } from "./catalogue.js";
import { GUIDES } from "./guides.js";
import { declaration, isFenceDevice } from "./parameters.js";

export const title = "Create";
export const role = "administrator";

const NAME = { name: "id", label: "Name", required: true, description: "Letters, digits, '-', '_' and '.'." };
const TARGETS = {
  name: "targets", label: "Nodes", required: true,
  description: "The nodes that it fences: node1 for an IPMI controller, or node1:1;node2:2 with outlets.",
};
const ANY_NODE = "Any node";
const COMMON_FENCE_PARAMETERS = ["ip", "username", "password", "community", "lanplus", "devices"];
const DEVICE = { title: "Fence device", summary: "Switches a failed node off. It is tested once it is created." };

const groups = () => services().filter((id) => resource(id)?.kind === "group");
const withAgents = (view) => loaded(query("api/agents"), view);

function unusedName(name) {
  let number = 1;
  while (resource(number === 1 ? name : `${name}-${number}`)) number++;
  return number === 1 ? name : `${name}-${number}`;
}

function guideForm(guide, agents) {
  const fields = [
    { ...NAME, label: "Service name", choices: groups(), description: "The name of a new group, or of a group to extend." },
    ...guide.fields(agents),
    { name: "node", label: "Preferred node", options: [ANY_NODE, ...nodes().map(({ name }) => name)] }];
  const request = (values) => {
    const lines = guide.members(values).map(({ suffix, agent, parameters }) =>
      ["resource", "create", unusedName(`${values.id}-${suffix}`), agent, ...assignments(parameters), "--group", values.id]);
    if (values.node !== ANY_NODE) lines.push(["constraint", "location", values.id, "prefers", `${values.node}=100`]);
    return batch(`Create ${values.id}`, lines, { next: "overview" });
  };
  return form({ key: `create ${guide.title}`, fields, request });
}

function agentForm(agent, { description, parameters }) {
  const fence = isFenceDevice(agent);
  const specific = parameterFields(parameters, {}, fence ? COMMON_FENCE_PARAMETERS : []);
  const group = { name: "group", label: "Group", choices: groups(), description: "Adds it to the end of a new or existing group." };
  const request = (values) => {
    const { arguments: changes, secrets, option } = parameterChanges(specific, values);
    const line = [fence ? "stonith" : "resource", "create", values.id, agent, ...changes];
    if (fence) line.push(`pcmk_host_${values.targets.includes(":") ? "map" : "list"}=${values.targets}`);
    if (values.group) line.push("--group", values.group);
    return batch(`Create ${values.id}`, [[...line, ...option]], { secrets, test: fence ? values.id : undefined, next: "overview" });
  };
  return html`<p>${description}</p>${form({ key: `create ${agent}`, fields: [NAME, fence ? TARGETS : group, ...specific], request })}`;
}

const card = ({ title: name, summary }) =>
  html`<a class="button" href="#create/${encodeURIComponent(name)}"><strong>${name}</strong><span class="quiet">${summary}</span></a>`;

function choices() {
  const first = part("cluster")?.needsFenceDevice;
  return html`
    <h2>Guided set-ups</h2>
    ${first ? html`<p>Begin with a fence device. Without one, the cluster cannot safely take over from a failed node.</p>` : nothing}
    <div class="cards">${(first ? [DEVICE, ...GUIDES] : [...GUIDES, DEVICE]).map(card)}</div>
    <h2>Agent catalogue</h2>${withAgents((agents) => catalogue("agents", agents.filter((agent) => !isFenceDevice(agent))))}`;
}

function content(name) {
  const guide = GUIDES.find((each) => each.title === name);
  if (guide) return html`<p>${guide.summary}</p>${withAgents((agents) => guideForm(guide, agents))}`;
  if (name === DEVICE.title) return html`<p>${DEVICE.summary}</p>${withAgents((agents) => catalogue("fence agents", agents.filter(isFenceDevice)))}`;
  return loaded(declaration(name), (declared) => agentForm(name, declared));
}

/** The address may name a guide or an agent. */
export const view = (name) => (name ? html`<div class="bar"><h2>${name}</h2><a class="button small" href="#create">Back</a></div>${content(name)}` : choices());
