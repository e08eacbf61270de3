// Which devices can make certain that a node is off, whether that was proved, and what was fenced.

import { el, line, long, some, table } from "./dom.js";
import { button } from "./orders.js";
import { read } from "./read.js";
import { ago, clock, plural, span } from "./words.js";

export const title = "Fencing";

const HISTORY = 30;
const PROBLEMS = 10;
let shown;

const chip = (text, look) => el("span", { class: `chip ${look}` }, text);

export function open(box) {
  const drill = button({ kind: "CLUSTER", object: "", verb: "drill" }, {}, { done: draw, failed: "The device check found problems; see above." });
  shown = el("div", { class: "content" }, el("p", { class: "quiet" }, "Loading…"));
  box.append(el("div", { class: "bar" }, el("p", {}, "A device check only queries the devices; it does not switch any power."), drill), shown);
  draw();
}

async function draw() {
  const box = shown;
  try {
    const told = await read("api/fencing");
    box.replaceChildren(...problems(told), el("h2", {}, "Nodes"), nodes(told.nodes), el("h2", {}, "Devices"), devices(told.nodes),
      el("h2", {}, "Fencing history"), past(told.history));
  } catch (refusal) {
    box.replaceChildren(el("p", { class: "problem" }, refusal.message));
  }
}

function problems({ enabled, problems: found }) {
  const off = enabled ? [] : ["Fencing is disabled: no node will be fenced, even if devices are configured."];
  const all = [...off, ...found];
  const list = (rows) => el("ul", { class: "findings" }, rows.map((p) => el("li", { class: "bad" }, el("span", {}, long(p)))));
  return all.length ? [some(all, PROBLEMS, list)]
    : [el("p", {}, chip("Every node can be fenced, as verified by device checks", "good"))];
}

const proof = (device) => (device.provedAt ? `verified ${ago(device.provedAt)} ago by ${device.provedBy.join(", ")}` : "not verified");

function nodes(all) {
  return table(["Node", "Can be fenced", "Devices"], all.map((node) => line(
    el("strong", {}, node.node), node.proved ? chip("verified", "good") : chip(node.devices.length ? "not verified" : "no device", "bad"),
    node.devices.map((d) => el("div", {}, `Level ${d.level}: ${d.device}, usable from ${d.drivers.join(", ") || "no node"}; ${proof(d)}`)))));
}

function devices(all) {
  const found = new Map();
  for (const { node, devices: own } of all) {
    for (const device of own) {
      const known = found.get(device.device) ?? found.set(device.device, { type: device.type, at: 0, nodes: [], failures: new Set() }).get(device.device);
      known.at = Math.max(known.at, device.provedAt);
      known.nodes.push(node);
      device.failures.forEach((f) => known.failures.add(f));
    }
  }
  if (found.size === 0) return el("p", { class: "quiet" }, "No fence devices are configured.");
  return table(["Device", "Type", "Last verified", "Targets", "Failures"], [...found].map(([id, d]) => line(
    el("strong", {}, id), d.type, d.at ? el("time", { title: clock(d.at) }, `${ago(d.at)} ago`) : "never",
    d.nodes.length > 8 ? plural(d.nodes.length, "node") : d.nodes.join(", "), [...d.failures].map((f) => el("div", {}, long(f))))));
}

function past(history) {
  if (history.length === 0) return el("p", { class: "quiet" }, "No fencing attempts are recorded.");
  return some(history, HISTORY, (rows) => table(["When", "Node", "Action", "Outcome"], rows.map((f) => line(
    el("time", { title: clock(f.started) }, `${ago(f.started)} ago`), f.target, `${f.how}${f.device ? ` with ${f.device}` : ""}${f.executor ? ` from ${f.executor}` : ""}`,
    [chip(f.outcome, f.outcome === "confirmed" ? "good" : f.outcome === "pending" ? "busy" : "bad"), f.ended ? ` after ${span(f.ended - f.started)}. ` : " ", long(f.reason)]))));
}

/** A fencing shows in the state of its node; the reports of the drill come with its answer. */
export function changed(names) {
  if (names.has("nodes") && shown?.isConnected) draw();
}
