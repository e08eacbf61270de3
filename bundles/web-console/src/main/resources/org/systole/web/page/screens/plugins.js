// The plug-ins of all nodes, their problems and the latest rollouts; installation and rollback.

import { query } from "../model/queries.js";
import { propose } from "../ui/action.js";
import { button } from "../ui/buttons.js";
import { openDialog } from "../ui/dialog.js";
import { chip, findings, loaded, long, problem, some, table } from "../ui/elements.js";
import { html, nothing } from "../ui/html.js";
import { inspection, stateChip } from "./inspection.js";

export const title = "Plug-ins";

const ITEMS = 3;
const LARGEST_JAR = 128 << 20;

function install({ target }) {
  const [upload] = target.files;
  target.value = ""; // so that a rebuilt file of the same name counts as a change
  if (!upload) return;
  const heading = `Install ${upload.name} on all nodes`;
  if (upload.size === 0 || upload.size > LARGEST_JAR) {
    openDialog(heading, () => problem(upload.size === 0 ? "The file is empty." : "The file is larger than the limit of 128 MiB."));
  } else {
    propose({ title: heading, words: ["plugin", "install", upload.name.replace(/^-/, "./-")], upload });
  }
}

function buttons({ name, previous }) {
  const rollBack = () => propose({ title: `Roll back ${name} to ${previous}`, words: ["plugin", "rollback", name] });
  return html`<div class="buttons left">
    ${name.endsWith(".cfg") ? nothing : html`<a class="button small" aria-label="Inspect: ${name}" href="#plugins/${encodeURIComponent(name)}">Inspect</a>`}
    ${previous ? button("Roll back", rollBack, { role: "administrator", name: `Roll back: ${name}` }) : nothing}</div>`;
}

/** Nodes with the same file in the same state share a line. */
function versions(copies, nodes) {
  return [...Map.groupBy(copies, ({ sha256, origin, state }) => `${sha256} ${origin} ${state}`).values()].map((same) => {
    const [{ state, version, sha256, origin }] = same;
    const names = same.map(({ node }) => node);
    return html`<div>${stateChip(state)} ${version} <code title=${sha256}>${sha256.slice(0, 12)}</code>
      (${origin}) on ${nodes.every((node) => names.includes(node)) ? "all nodes" : names.join(", ")}</div>`;
  });
}

function pluginTable({ plugins, nodes }) {
  const items = (name, all) => some(name, all, ITEMS, (shown) => shown.map((item) => html`<div>${item}</div>`));
  const isShipped = ({ copies }) => copies.length > 0 && copies.every(({ origin }) => origin === "shipped");
  const row = (plugin) => [
    html`<strong>${plugin.name}</strong>${plugin.installed ? html`<div class="quiet">cluster-wide: ${plugin.installed}</div>` : nothing}
      ${plugin.consistent ? nothing : html`<div>${chip("differs", "bad")}</div>`}`,
    versions(plugin.copies, nodes), items(`services of ${plugin.name}`, plugin.services), items(`users of ${plugin.name}`, plugin.usedBy), buttons(plugin)];
  return table(["Plug-in", "Versions", "Services", "Used by", "Actions"], plugins.toSorted((a, b) => isShipped(a) - isShipped(b)), row, { key: ({ name }) => name });
}

const rolloutRow = ({ inProgress, succeeded, message }) =>
  [inProgress ? chip("in progress", "busy") : succeeded ? chip("succeeded", "good") : chip("rolled back", "bad"), long(message)];

function content(all, inspected) {
  if (!all.available) return html`<p>Plug-ins are listed once this node has joined its cluster.</p>`;
  const failures = all.plugins.flatMap(({ copies }) => copies).filter((copy) => copy.problem).map((copy) => `${copy.node}: ${copy.problem}`);
  return html`
    ${inspected ? inspection(inspected, all.nodes) : nothing}
    ${all.problems.length + failures.length ? findings("plug-in problems", [...all.problems, ...failures]) : nothing}
    <h2>All plug-ins</h2>${pluginTable(all)}
    ${all.rollouts.length ? html`<h2>Latest rollouts</h2>${table(["State", "Rollout"], all.rollouts.toReversed(), rolloutRow)}` : nothing}`;
}

export const view = (inspected) => html`
  <div class="buttons left">
    ${button("Install a plug-in", () => document.getElementById("plugin-file").click(), { role: "administrator", look: "main" })}
    <input type="file" id="plugin-file" accept=".jar,.cfg,.zip" hidden @change=${install}>
  </div>
  ${loaded(query("api/plugins"), (all) => content(all, inspected))}`;
