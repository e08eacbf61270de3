// The forecast of events that have not happened. It follows the user's choices and the cluster, and changes nothing.

import { choice } from "../model/drafts.js";
import { nodes, resource, services } from "../model/live.js";
import { commandQuery } from "../model/queries.js";
import { command, loaded, options, quiet, some, table } from "../ui/elements.js";
import { html, nothing, repeat } from "../ui/html.js";
import { plural } from "../ui/words.js";

export const title = "What if";

const NONE = ["", "no change"];
const ONLINE_EVENTS = [NONE, ["--node-fail", "is lost"], ["--node-down", "shuts down cleanly"], ["--node-standby", "goes to standby"]];
const OFFLINE_EVENTS = [NONE, ["--node-up", "comes online"]];
const STEPS = 40;
const SERVICES = 60;

const eventOf = (node) => choice(`event of ${node.name}`);
const failures = () => choice("failures", []);
const withMembers = (id) => [id.replace(/:\d+$/, ""), ...resource(id)?.members.flatMap(withMembers) ?? []];

function nodeChooser(node) {
  const { value, oninput } = eventOf(node);
  const events = [...node.online ? ONLINE_EVENTS : OFFLINE_EVENTS, ...(node.online ? OFFLINE_EVENTS : ONLINE_EVENTS).filter(([option]) => option && option === value)];
  return html`<li><strong>${node.name}</strong><select aria-label="Simulated event for ${node.name}" @input=${oninput}>${options(events, value)}</select></li>`;
}

/** There is always one more select than chosen services. */
function failureChoosers() {
  const { value: chosen, set } = failures();
  const offered = [["", "none"], ...new Set(services().flatMap(withMembers))];
  return [...chosen, ""].map((id, index) => html`<select aria-label="Failing service${index ? ` ${index + 1}` : ""}"
    @input=${({ target }) => set(chosen.toSpliced(index, 1, target.value).filter(Boolean))}>${options(offered, id)}</select>`);
}

function placementRow({ id, before, after, stopped }) {
  const partly = stopped.length ? `, ${plural(stopped.length, "resource")} stopped` : "";
  return [id, before.join(", ") || "stopped", after.length ? after.join(", ") + partly : html`<strong class="nowhere">stopped</strong>`];
}

function outcome({ data: { plan, notes, services: all } }) {
  const moved = all.filter(({ before, after, stopped }) => before.join() !== after.join() || stopped.length > 0);
  return html`
    ${notes.length ? some("notes", notes, STEPS, (shown) => shown.map((note) => html`<p class="problem">${note}</p>`)) : nothing}
    <h2>${plan.length ? "Planned actions" : "No actions"}</h2>
    ${plan.length ? some("steps", plan, STEPS, (shown) => html`<ol class="steps">${shown.map((step) => html`<li>${step}</li>`)}</ol>`) : nothing}
    <h2>Resulting placement</h2>
    ${moved.length ? some("moved", moved, SERVICES, (shown) => table(["Service", "Before", "After"], shown, placementRow)) : nothing}
    ${quiet(`${plural(all.length - moved.length, "service")} would end up where ${all.length - moved.length === 1 ? "it is" : "they are"} now.`)}`;
}

function forecast() {
  const events = [...nodes().filter((node) => eventOf(node).value).flatMap((node) => [eventOf(node).value, node.name]),
    ...failures().value.flatMap((id) => ["--resource-fail", id])];
  if (events.length === 0) return quiet("Choose an event.");
  const simulated = commandQuery(["simulate", ...events]);
  return html`${simulated.command ? command(simulated.command) : nothing}${loaded(simulated, outcome)}`;
}

export const view = () => html`
  <p>Simulate node events and service failures to see what the cluster would do. The cluster is not changed.</p>
  <ul class="fates">${repeat(nodes(), ({ name }) => name, nodeChooser)}</ul>
  <div class="bar"><span>Failing services</span>${failureChoosers()}</div>
  <div id="answer" aria-live="polite">${forecast()}</div>`;
