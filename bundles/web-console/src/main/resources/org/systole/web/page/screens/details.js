// One service in full: what can be done with it, and what is known of it.

import { choice } from "../model/drafts.js";
import { nodes, resource, session, stream } from "../model/live.js";
import { objects } from "../model/objects.js";
import { query } from "../model/queries.js";
import { orderButton } from "../ui/buttons.js";
import { chip, loaded, long, options, quiet, table, timeAgo } from "../ui/elements.js";
import { html, nothing, repeat } from "../ui/html.js";
import { loginPrompt } from "../ui/login.js";
import { plural, span, state } from "../ui/words.js";
import { parameterSection } from "./parameters.js";
import { sentence } from "./sentences.js";

const failedIf = (isFailed) => ({ look: (item) => (isFailed(item) ? "failed" : "") });

function canDrill({ parent, kind, agent, places }) {
  const roles = Object.values(places).map((place) => place.role);
  return !parent && !agent.startsWith("stonith:") && (kind === "clone" ? roles.includes("Promoted") : roles.length === 1);
}

function move(service) {
  const targets = nodes().filter((node) => node.online && !node.standby && !node.maintenance && !service.places[node.name]).map(({ name }) => name);
  if (service.kind === "clone" || service.parent || targets.length === 0) return nothing;
  const chosen = choice(`target of ${service.id}`);
  const node = [chosen.value, ...service.next ?? [], targets[0]].find((name) => targets.includes(name));
  return html`<span class="together">${orderButton("RESOURCE", service.id, "move", { node })}
    <select aria-label="Move to" @input=${chosen.oninput}>${options(targets, node)}</select></span>`;
}

function buttons(service) {
  const here = Object.keys(service.places);
  const verbs = [service.disabled ? "start" : "stop", here.length && "restart", "cleanup", service.managed ? "unmanage" : "manage",
    !service.parent && "clear", ...canDrill(service) ? ["failoverDrill", "fenceDrill"] : []].filter(Boolean);
  return html`<div class="buttons left">${repeat(verbs, (verb) => verb, (verb) => orderButton("RESOURCE", service.id, verb))}
    ${here.length === 1 && !service.parent ? orderButton("RESOURCE", service.id, "ban", { node: here[0] }) : nothing}${move(service)}</div>`;
}

function summary(service) {
  const { failures, recovery } = service;
  return html`
    <p>${chip(...state(service))} ${service.agent || service.kind}${
      failures ? `, failed ${failures < 1e6 ? plural(failures, "time") : "too often to be retried"}` : ""}</p>
    ${recovery ? html`<p>Last recovery: ${(recovery.millis / 1000).toFixed(1)} s, ${timeAgo(recovery.ended)}
      (${recovery.drill ? "drill, " : ""}${recovery.cause})</p>` : nothing}
    ${buttons(service)}`;
}

const lastDrill = ({ passed, at, reason, fence }) => html`
  <p>Last drill${fence ? " with fencing" : ""}: ${passed ? chip("passed", "good") : chip("failed", "bad")} ${timeAgo(at)}. ${long(reason)}</p>`;

const ties = (named) => loaded(objects("constraint"), (all) => html`<ul class="ties">${
  named.flatMap(({ id, leftover }) => all.filter((constraint) => constraint.id === id).map((constraint) =>
    html`<li>${sentence(constraint)} <span class="quiet">${id}${leftover ? ", left by a move" : ""}</span></li>`))}</ul>`);

const operationRow = ({ at, task, resource: id, every, node, outcome, took, reason }) => [
  at ? timeAgo(at) : "", `${task} of ${id}${every ? ` every ${span(every / 1000)}` : ""}`, node,
  html`${outcome} in ${(took / 1000).toFixed(1)} s<br>${long(reason)}`];

function story({ evidence, causes, constraints, operations }) {
  const scores = [...new Map(causes.map((cause) => [`${cause.node} ${cause.score} ${cause.sentence}`, cause])).values()];
  return html`
    ${evidence.length ? html`<h3>Evidence for a failover</h3>${table(["Node", "Condition", "State", "Finding", "Checked"], evidence,
      (each) => [each.node, each.link, each.verdict, long(each.text), each.age], failedIf((each) => each.verdict === "failed"))}` : nothing}
    <h3>Placement scores</h3>
    ${scores.length ? table(["Node", "Score", "Reason"], scores, (each) => [each.node || "all nodes", each.score, each.sentence]) : quiet("No scores apply to any node.")}
    <h3>Constraints</h3>${constraints.length ? ties(constraints) : quiet("No constraints refer to this resource.")}
    <h3>Operations</h3>
    ${operations.length ? table(["When", "Operation", "Node", "Result"], operations, operationRow, failedIf((each) => each.failed)) : quiet("None yet.")}`;
}

export function serviceDetails(id) {
  const service = resource(id);
  if (!service && !session.token) return loginPrompt("The details");
  if (!service) return quiet(nodes().length ? `There is no resource ${id}.` : stream.current ? "The ACLs do not permit you to see it." : "Loading…");
  if (!session.token) return html`${summary(service)}${loginPrompt("Operations, scores and constraints")}`;
  const told = query("api/resource", { id });
  return html`${summary(service)}${told.value?.drill ? lastDrill(told.value.drill) : nothing}
    ${parameterSection(service)}<div class="story">${loaded(told, story)}</div>`;
}
