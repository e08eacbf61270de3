// The Logs screen: the cluster's audit log, and the log of the node that serves the page.

import { el, long, stackingTable } from "./dom.js";
import { load } from "./forms.js";
import { whoAmI } from "./live.js";
import { post } from "./orders.js";
import { read } from "./read.js";

export const title = "Logs";

const LOOKS = { done: "good", refused: "bad", unknown: "busy" };

/** `draw` makes an element of the entries that match the filter. An entry is a line, or an object. */
function section(heading, fetchEntries, draw) {
  let entries = [];
  const output = el("div", {});
  const content = el("div", {});
  const filter = el("input", { type: "search", placeholder: "Filter", "aria-label": `Filter: ${heading}`, oninput: () => redraw() });
  const redraw = () => {
    const textOf = (entry) => (typeof entry === "string" ? entry : Object.values(entry).join(" "));
    const found = entries.filter((entry) => textOf(entry).toLowerCase().includes(filter.value.toLowerCase()));
    output.replaceChildren(found.length ? draw(found, heading) : el("p", { class: "quiet" }, "No entries."));
    output.firstChild.scrollTop = output.firstChild.scrollHeight; // only the node's log scrolls here, and its newest line is last
  };
  const refresh = () => load(content, async () => {
    entries = await fetchEntries();
    return [output];
  }).then(redraw);
  refresh();
  return el("div", {}, el("div", { class: "bar" }, el("h2", {}, heading), filter,
    el("button", { type: "button", class: "small", onclick: refresh }, "Refresh")), content);
}

const lines = (found, heading) =>
  el("pre", { tabindex: "0", "aria-label": heading, role: "log", "aria-live": "off" }, found.map((line) => el("span", {}, line)));

function auditRow(record) {
  const [, result, details] = record.outcome.match(/^([^:]*):? ?(.*)$/s);
  return [record.time, record.user, `${record.interface} on ${record.node}${record.from ? `, from ${record.from}` : ""}`,
    el("code", {}, long(record.command, 200)),
    el("span", {}, el("span", { class: `chip ${LOOKS[result] ?? ""}` }, result), " ", long(details, 200))];
}

async function auditRecords() {
  const { changes } = (await post("api/audit-records", {})).data;
  return changes.reverse().map((record) => ({ ...record, time: new Date(record.time * 1000).toLocaleString() }));
}

const auditTable = (records) => el("div", { class: "audit" }, stackingTable(["Time", "User", "Through", "Command", "Result"], records.map(auditRow)));

export function open(content) {
  content.append(section("Audit log", auditRecords, auditTable), section(`Log of ${whoAmI().node}`, () => read("api/log"), lines));
}
