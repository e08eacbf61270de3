// The nodes on the overview, and the details of one.

import { choice } from "../model/drafts.js";
import { nodes, session } from "../model/live.js";
import { query } from "../model/queries.js";
import { propose } from "../ui/action.js";
import { button, orderButton, testAlertButton } from "../ui/buttons.js";
import { chip, loaded, long, table } from "../ui/elements.js";
import { html, nothing, repeat } from "../ui/html.js";
import { loginPrompt } from "../ui/login.js";

const stateChip = (node) => chip(node.state, node.unclean || !node.online ? "bad" : node.state === "online" ? "good" : "off");

function buttons(node) {
  const verbs = node.unclean ? ["confirmDown", "fence"]
    : node.online ? [node.standby ? "online" : "standby", node.maintenance ? "resume" : "maintain", "fence"] : ["fence"];
  return html`<div class="buttons left">${repeat(verbs, (verb) => verb, (verb) => orderButton("NODE", node.name, verb))}</div>`;
}

function createReport() {
  const name = `systole-report-${new Date().toISOString().slice(0, 19).replace("T", "-").replaceAll(":", "")}.tar.gz`;
  propose({
    title: "Create report",
    words: ["report", "--output", name],
    description: "Collects logs, states and plans of the last three hours from every reachable node, with known secrets masked."
      + " The cluster is not changed.",
  });
}

/** The healthy nodes of a large cluster share one card. */
export function nodeCards(cluster) {
  const all = choice("all nodes", false);
  const isFolded = Boolean(cluster.healthy) && !all.value;
  const card = (node) => html`
    <li><div class="who"><a class="link" href="#node/${encodeURIComponent(node.name)}">${node.name}</a>${stateChip(node)}</div>
      <p class="quiet">${node.running} running${cluster.coordinator === node.name ? ", coordinator" : ""}${
        cluster.node === node.name ? ", serves this page" : ""}</p>${buttons(node)}</li>`;
  const healthy = () => html`
    <li><div class="who"><strong class="words">${cluster.healthy.replaceAll(",", ", ")}</strong>${chip("online", "good")}</div>
      <div class="buttons left"><button type="button" @click=${() => all.set(true)}>Show all ${nodes().length} nodes</button></div></li>`;
  return html`
    <section id="nodes">
      <div class="bar"><h2>Nodes</h2>${testAlertButton()}${button("Create report", createReport, { role: "administrator" })}
        ${orderButton("CLUSTER", "", "checkFailover")}
        ${orderButton("CLUSTER", "", cluster.maintenance ? "resume" : "maintain", { label: `${cluster.maintenance ? "End" : "Start"} cluster maintenance` })}</div>
      <ul class="nodes">${repeat(nodes().filter((node) => !isFolded || node.state !== "online"), ({ name }) => name, card)}${isFolded ? healthy() : nothing}</ul>
    </section>`;
}

export function nodeDetails(name) {
  const node = nodes().find((each) => each.name === name);
  const details = ({ resources, attributes }) => html`
    <h3>Resources</h3><p>${resources.join(", ") || "None."}</p>
    <h3>Attributes</h3>${Object.keys(attributes).length ? table(["Name", "Value"], Object.entries(attributes), ([key, value]) => [key, long(value)]) : html`<p>None.</p>`}`;
  return html`${node ? html`<p>${stateChip(node)}</p>${buttons(node)}` : nothing}
    ${session.token ? loaded(query("api/node", { name }), details) : loginPrompt("Resources and attributes")}`;
}
