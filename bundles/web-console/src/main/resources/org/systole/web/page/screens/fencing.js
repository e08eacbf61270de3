// Which devices can make certain that a node is off, whether that was verified, and what was fenced.

import { query } from "../model/queries.js";
import { propose } from "../ui/action.js";
import { button, orderButton } from "../ui/buttons.js";
import { chip, findings, loaded, long, quiet, some, table, timeAgo } from "../ui/elements.js";
import { html, nothing } from "../ui/html.js";
import { isOutdated } from "../ui/notices.js";
import { ago, plural, span } from "../ui/words.js";

export const title = "Fencing";

const HISTORY = 30;

function verdict({ enabled, problems }) {
  const all = [...enabled ? [] : ["Fencing is disabled: no node will be fenced, even if devices are configured."], ...problems];
  if (all.length) return findings("fencing problems", all);
  return isOutdated() ? nothing : html`<p>${chip("Every node can be fenced, as verified by device checks", "good")}</p>`;
}

const use = ({ level, device, drivers, provedAt, provedBy }) => html`<div>Level ${level}: ${device}, usable from ${drivers.join(", ") || "no node"};
  ${provedAt ? `verified ${ago(provedAt)} ago by ${provedBy.join(", ")}` : "not verified"}</div>`;

const nodeRow = ({ node, proved, devices }) => [html`<strong>${node}</strong>`,
  proved ? chip("verified", "good") : chip(devices.length ? "not verified" : "no device", "bad"), devices.map(use)];

function deviceTable(nodes) {
  const byDevice = Map.groupBy(nodes.flatMap(({ node, devices }) => devices.map((each) => ({ ...each, node }))), ({ device }) => device);
  const row = ([id, uses]) => {
    const at = Math.max(...uses.map(({ provedAt }) => provedAt));
    const targets = [...new Set(uses.map(({ node }) => node))];
    const failures = [...new Set(uses.flatMap((each) => each.failures))];
    return [html`<a href="#service/${encodeURIComponent(id)}">${id}</a>`, uses[0].type,
      at ? timeAgo(at) : failures.length ? chip("the last check failed", "bad") : "not yet",
      targets.length > 8 ? plural(targets.length, "node") : targets.join(", "), failures.map((failure) => html`<div>${long(failure)}</div>`),
      button("Test", () => propose({ title: `Test ${id}`, words: ["fencing", "drill", id] }), { role: "operator", name: `Test ${id}` })];
  };
  return byDevice.size ? table(["Device", "Type", "Last verified", "Targets", "Failures", "Actions"], [...byDevice], row, { key: ([id]) => id })
    : quiet("No fence devices are configured.");
}

const attemptRow = ({ started, ended, target, how, device, executor, outcome, reason }) => [
  timeAgo(started), target, `${how}${device && ` with ${device}`}${executor && ` from ${executor}`}`,
  html`${chip(outcome, { confirmed: "good", pending: "busy" }[outcome] ?? "bad")} ${ended ? `after ${span(ended - started)}.` : ""} ${long(reason)}`];

export const view = () => html`
  <div class="bar"><p>A device check only queries the devices; it does not switch any power.</p>${orderButton("CLUSTER", "", "drill")}</div>
  ${loaded(query("api/fencing"), (fencing) => html`${verdict(fencing)}
    <h2>Nodes</h2>${table(["Node", "Can be fenced", "Devices"], fencing.nodes, nodeRow)}
    <h2>Devices</h2>${deviceTable(fencing.nodes)}
    <h2>Fencing history</h2>
    ${fencing.history.length ? some("fencing history", fencing.history, HISTORY, (shown) => table(["When", "Node", "Action", "Outcome"], shown, attemptRow))
      : quiet("No fencing attempts are recorded.")}`)}`;
