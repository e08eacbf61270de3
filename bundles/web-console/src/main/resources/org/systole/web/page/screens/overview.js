// The first screen: is the cluster fine, and if not, what is to be done?

import { nodes, part, services, session, stream } from "../model/live.js";
import { commandQuery } from "../model/queries.js";
import { propose } from "../ui/action.js";
import { button } from "../ui/buttons.js";
import { openDialog } from "../ui/dialog.js";
import { command, loaded, output, problem, some } from "../ui/elements.js";
import { openForm } from "../ui/form.js";
import { html, nothing, repeat } from "../ui/html.js";
import { author, plural } from "../ui/words.js";
import { serviceDetails } from "./details.js";
import { events } from "./events.js";
import { matrix } from "./matrix.js";
import { nodeCards, nodeDetails } from "./nodes.js";

export const title = "Overview";

const PROBLEMS = 8;
const STEPS = 9;
const LISTED = 50;

const details = (view) => (name) => ({ title: name, view: () => view(name), closed: () => location.replace("#overview") });

/** The dialogs that have an address, such as #service/web. */
export const DETAILS = new Map([["service", details(serviceDetails)], ["node", details(nodeDetails)]]);

const problems = () => part("problems") ?? [];

function headline() {
  const cluster = part("cluster");
  if (!cluster && !stream.current) return ["Loading…", "waiting"];
  if (!cluster) return [session.token ? "The ACLs do not permit you to see the whole cluster." : "Log in to see this cluster.", "waiting"];
  if (!cluster.quorate) return cluster.electing ? ["Electing a coordinator", "warn"] : ["No quorum", "bad"];
  const critical = problems().filter((each) => each.critical).length;
  if (cluster.needsFenceDevice && services().length === 0 && cluster.online === nodes().length && !critical) return ["Not set up yet", "warn"];
  if (problems().length === 0) return ["Healthy", "good"];
  return [`Degraded (${plural(problems().length, "problem")}${critical ? `, ${critical} critical` : ""})`, critical ? "bad" : "warn"];
}

export const windowTitle = () =>
  (part("cluster") ? `${problems().length ? `(${problems().length}) ` : ""}${part("cluster").name || "Systole"}: ${headline()[0]}` : "Systole");

function tolerance(cluster) {
  if (!cluster.quorate && !cluster.electing) return "no nodes";
  if (cluster.needsFenceDevice) return "no nodes without fencing";
  return plural(cluster.tolerated, cluster.voters < nodes().length ? "more voter" : "more node");
}

function facts(cluster) {
  const fact = (name, value) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`;
  const [, user, client] = part("change")?.by.match(/^(\S+) ?(.*)$/) ?? [];
  return html`<dl id="facts">
    ${fact("Nodes online", `${cluster.online} of ${nodes().length}`)}
    ${fact("Quorum", `${cluster.quorate || cluster.electing ? "yes" : "no"}, needs ${cluster.needed}`)}
    ${fact("Can lose", tolerance(cluster))}
    ${fact("Coordinator", cluster.coordinator || "none")}
    ${user ? fact("Last change by", author(user, client)) : nothing}</dl>`;
}

/** A remedy that changes nothing shows its output, and keeps it current. */
function remedy({ label, words, command: line, role, changes, grave, needsReason }) {
  const request = { title: label, words, grave };
  const printed = ({ output: text = "", warnings = [], status }) =>
    html`${output(label, [text, ...warnings].join("\n").trim())}${problem(status.errors?.join("\n"))}`;
  const press = () => {
    if (needsReason) {
      openForm(label, () => ({ role, fields: [{ name: "reason", label: "Reason", required: true }], request: ({ reason }) => ({ ...request, reason }) }));
    } else if (changes) {
      propose(request);
    } else {
      openDialog(label, () => html`${command(line)}${loaded(commandQuery(words, { anyStatus: true }), printed)}`);
    }
  };
  return html`<div class="remedy">${button(label, press, { role, look: grave ? "small grave" : "small" })}${command(line)}</div>`;
}

/** A sentence begins with a capital, unless it begins with a name. */
const capitalized = ({ sentence, object }) => (object && sentence.startsWith(object) ? sentence : sentence.charAt(0).toUpperCase() + sentence.slice(1));

const card = (each) => html`
  <article class=${each.critical ? "critical" : ""}><h2>${capitalized(each)}</h2><p>${each.advice}</p>${each.remedies.map(remedy)}</article>`;

const folded = (name, texts) => (texts.length ? html`
  <details><summary>${plural(texts.length, name)}</summary><ul>${texts.slice(0, LISTED).map((text) => html`<li class="words">${text}</li>`)}</ul></details>` : nothing);

function problemSection() {
  const acknowledged = (part("acknowledged") ?? []).map(({ sentence }) => sentence);
  const failures = part("failures") ?? [];
  const cards = (shown) => html`<div class="problems">${repeat(shown, (each) => `${each.code} ${each.object} ${each.sentence}`, card)}</div>`;
  return html`<section id="problems" aria-label="Problems" ?hidden=${problems().length + acknowledged.length + failures.length === 0}>
    ${some("problems", problems(), PROBLEMS, cards)}${folded("acknowledged problem", acknowledged)}${folded("failed operation", failures)}</section>`;
}

const pending = (steps) => html`
  <section id="doing" ?hidden=${steps.length === 0}><h2>Pending actions</h2>
    <ol>${steps.slice(0, STEPS).map((step) => html`<li>${step}</li>`)}</ol>
    <p class="quiet">${steps.length > STEPS ? `and ${plural(steps.length - STEPS, "more step")}` : ""}</p></section>`;

export function view() {
  const cluster = part("cluster");
  const [text, look] = headline();
  return html`
    <section id="verdict" class=${look}><h1 id="headline" aria-live="polite">${text}</h1>${cluster ? facts(cluster) : nothing}</section>
    ${cluster ? html`${problemSection()}${pending(part("doing"))}${matrix()}${nodeCards(cluster)}${session.token ? events() : nothing}` : nothing}`;
}
