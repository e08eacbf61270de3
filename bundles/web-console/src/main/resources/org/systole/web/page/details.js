// One service or node in full: what can be done with it, and what is known of it.

import { readConstraints } from "./constraints.js";
import { byId, command, el, fill, line, long, quoted, table } from "./dom.js";
import { load } from "./forms.js";
import { part, resource, updates, whoAmI } from "./live.js";
import { button, logIn, show } from "./orders.js";
import { parameterSection } from "./parameters.js";
import { read } from "./read.js";
import { sentence } from "./sentences.js";
import { ago, clock, plural, span, state } from "./words.js";

const wish = (kind, object, verb, node = "") => ({ kind, object, verb, node });

function canDrill({ parent, kind, agent, places }) {
  const roles = Object.values(places).map((place) => place.role);
  return !parent && !agent.startsWith("stonith:") && (kind === "clone" ? roles.includes("Promoted") : roles.length === 1);
}

function lastRecovery({ recovery }) {
  if (!recovery) return "";
  const cause = `${recovery.drill ? "drill, " : ""}${recovery.cause}`;
  return el("p", { title: clock(recovery.ended) }, `Last recovery: ${(recovery.millis / 1000).toFixed(1)} s, ${ago(recovery.ended)} ago (${cause})`);
}

function orders(service) {
  const verbs = [service.disabled ? "start" : "stop", "cleanup", service.managed ? "unmanage" : "manage"];
  const here = Object.keys(service.places);
  if (here.length) verbs.splice(1, 0, "restart");
  if (!service.parent) verbs.push("clear");
  if (canDrill(service)) verbs.push("failoverDrill", "fenceDrill");
  const others = (part("nodes") ?? []).filter((n) => n.online && !here.includes(n.name));
  const to = el("select", { "aria-label": "Move to" }, others.map((n) => el("option", {}, n.name)));
  const move = el("span", { class: "together" }, to);
  to.addEventListener("change", () => place());
  const place = () => move.replaceChildren(button(wish("RESOURCE", service.id, "move", to.value)), to);
  if (others.length) place();
  return el("div", { class: "buttons left" }, verbs.map((v) => button(wish("RESOURCE", service.id, v))),
    here.length === 1 && !service.parent ? button(wish("RESOURCE", service.id, "ban", here[0])) : "",
    service.kind !== "clone" && !service.parent && others.length ? move : "");
}

function story(told, constraints) {
  const runs = told.operations.map((o) => el("tr", { class: o.failed ? "failed" : "" },
    el("td", {}, el("time", { title: clock(o.at) }, o.at ? `${ago(o.at)} ago` : "")),
    el("td", {}, `${o.task} of ${o.resource}`, o.every ? ` every ${span(o.every / 1000)}` : ""),
    el("td", {}, o.node), el("td", {}, o.outcome, ` in ${(o.took / 1000).toFixed(1)} s`, o.reason ? el("br") : "", o.reason ? long(o.reason) : "")));
  const distinct = new Map(told.causes.map((c) => [`${c.node} ${c.score} ${c.sentence}`, c]));
  const causes = [...distinct.values()].map((c) => line(c.node || "all nodes", c.score, c.sentence));
  const ties = told.constraints.flatMap(({ id, leftover }) => constraints.filter((c) => c.id === id)
    .map((c) => el("li", {}, sentence(c), " ", el("span", { class: "quiet" }, `${id}${leftover ? ", left by a move" : ""}`))));
  const evidence = told.evidence.map((e) => el("tr", { class: e.verdict === "failed" ? "failed" : "" },
    el("td", {}, e.node), el("td", {}, e.link), el("td", {}, e.verdict), el("td", {}, long(e.text)), el("td", {}, e.age)));
  return [
    ...(evidence.length ? [el("h3", {}, "Evidence for a failover"), table(["Node", "Condition", "State", "Finding", "Checked"], evidence)] : []),
    el("h3", {}, "Placement scores"), causes.length ? table(["Node", "Score", "Reason"], causes) : el("p", { class: "quiet" }, "No scores apply to any node."),
    el("h3", {}, "Constraints"), ties.length ? el("ul", { class: "ties" }, ties) : el("p", { class: "quiet" }, "No constraints refer to this resource."),
    el("h3", {}, "Operations"), runs.length ? table(["When", "Operation", "Node", "Result"], runs) : el("p", { class: "quiet" }, "None yet."),
  ];
}

/** The state and the buttons of a service, kept current while they are shown. */
function liveSummary(id) {
  const content = el("div", {});
  const draw = () => {
    const known = resource(id);
    const [word, look] = state(known);
    const failures = known.failures < 1e6 ? plural(known.failures, "time") : "too often to be retried";
    content.replaceChildren(
      el("p", {}, el("span", { class: `chip ${look}` }, word), ` ${known.agent || known.kind}`, known.failures ? `, failed ${failures}` : ""),
      lastRecovery(known), orders(known));
    updates.addEventListener(`resource ${id}`, () => content.isConnected && draw(), { once: true });
  };
  draw();
  return content;
}

/** A service. */
export async function service(id) {
  const known = resource(id);
  if (!known) return;
  const here = location.pathname + location.search;
  const before = location.hash.startsWith("#service/") ? "" : location.hash;
  history.replaceState(null, "", `#service/${encodeURIComponent(id)}`);
  const more = el("div", { class: "story" }, el("p", { class: "quiet" }, "Loading…"));
  const box = show(id, liveSummary(id), more);
  box.addEventListener("close", () => history.replaceState(null, "", here + before), { once: true });
  if (!whoAmI().token) {
    more.replaceChildren(el("p", {}, "Operations, scores and constraints require a login. ",
      el("button", { type: "button", class: "link", onclick: () => logIn(() => service(id)) }, "Log in")), command(`systole why ${quoted(id)}`));
    return;
  }
  const parameters = el("div", {});
  more.before(parameters);
  load(parameters, () => parameterSection(known));
  try {
    const told = await read(`api/resource?id=${encodeURIComponent(id)}`);
    more.replaceChildren(...story(told, told.constraints.length ? await readConstraints() : []));
  } catch (refusal) {
    more.replaceChildren(el("p", { class: "problem" }, refusal.message));
  }
}

function nodeDetails(node) {
  const content = el("div", {});
  show(node.name, el("p", {}, `State: ${node.state}`), content);
  load(content, async () => {
    const { resources, attributes } = (await read("api/nodes")).find(({ name }) => name === node.name);
    const rows = Object.entries(attributes).map(([name, value]) => line(name, long(value)));
    return [el("h3", {}, "Resources"), el("p", {}, resources.join(", ") || "None."),
      el("h3", {}, "Attributes"), rows.length ? table(["Name", "Value"], rows) : el("p", {}, "None.")];
  });
}

let allNodes = false;

/** One card for the healthy nodes of a large cluster. */
function healthyCard(ranges, count) {
  return el("li", {},
    el("div", { class: "who" }, el("strong", { class: "words" }, ranges.replaceAll(",", ", ")), el("span", { class: "chip good" }, "online")),
    el("div", { class: "buttons left" }, el("button", { type: "button", onclick: () => { allNodes = true; drawNodes(); } }, `Show all ${count} nodes`)));
}

/** The nodes, each with what can be done with it. */
export function drawNodes() {
  const cluster = part("cluster");
  const nodes = part("nodes") ?? [];
  const folded = Boolean(cluster?.healthy) && !allNodes;
  fill(byId("nodes").querySelector("ul"), nodes.filter((node) => !folded || node.state !== "online").map((node) => {
    const look = node.unclean ? "bad" : node.state === "online" ? "good" : node.online ? "off" : "bad";
    const verbs = node.unclean ? ["confirmDown", "fence"]
      : !node.online ? ["fence"]
        : [node.standby ? "online" : "standby", node.maintenance ? "resume" : "maintain", "fence"];
    return el("li", {},
      el("div", { class: "who" }, el("button", { type: "button", class: "link", "data-key": `details ${node.name}`, onclick: () => nodeDetails(node) }, el("strong", {}, node.name)),
        el("span", { class: `chip ${look}` }, node.state)),
      el("p", { class: "quiet" }, `${node.running} running`, cluster?.coordinator === node.name ? ", coordinator" : "", cluster?.node === node.name ? ", serves this page" : ""),
      el("div", { class: "buttons left" }, verbs.map((verb) => button(wish("NODE", node.name, verb)))));
  }), folded ? healthyCard(cluster.healthy, nodes.length) : "");
  if (cluster) {
    const verb = cluster.maintenance ? "resume" : "maintain";
    const all = button(wish("CLUSTER", "", verb), { id: "maintenance" });
    all.textContent = cluster.maintenance ? "End cluster maintenance" : "Start cluster maintenance";
    byId("maintenance").replaceWith(all);
    byId("check-failover").replaceWith(button(wish("CLUSTER", "", "checkFailover"), { id: "check-failover" }, { failed: "The check found problems or has not finished; see above." }));
  }
}
