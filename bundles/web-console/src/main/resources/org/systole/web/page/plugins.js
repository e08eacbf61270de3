// The plug-ins of all nodes, their problems, and the latest rollouts.

import { command, el, line, long, some, table } from "./dom.js";
import { read } from "./read.js";

export const title = "Plug-ins";

const REFRESH_MILLIS = 2000;
const PROBLEMS = 10;
const ITEMS = 3;
const LOOKS = { active: "good", starting: "busy", overridden: "", offline: "" };

const chip = (text, look) => el("span", { class: `chip ${look}` }, text);

export function open(box) {
  const content = el("div", { class: "content" }, el("p", { class: "quiet" }, "Loading…"));
  box.append(content, el("p", {}, "To install a plug-in on all nodes: ", command("systole plugin install FILE")));
  refresh(content, "");
}

/** Redraws only after a change, so that expanded lists and selected text stay. */
async function refresh(box, drawn) {
  let current = "";
  try {
    const view = await read("api/plugins");
    current = JSON.stringify(view);
    if (current !== drawn) box.replaceChildren(...problems(view), ...plugins(view), ...rollouts(view.rollouts));
  } catch (refusal) {
    box.replaceChildren(el("p", { class: "problem" }, refusal.message));
  }
  setTimeout(() => box.isConnected && refresh(box, current), REFRESH_MILLIS);
}

function problems(view) {
  const failures = view.plugins.flatMap((p) => p.copies).filter((c) => c.problem).map((c) => `${c.node}: ${c.problem}`);
  const all = [...view.problems, ...failures];
  const list = (rows) => el("ul", { class: "findings" }, rows.map((p) => el("li", { class: "bad" }, el("span", {}, long(p)))));
  return all.length ? [some(all, PROBLEMS, list)] : [];
}

function plugins(view) {
  if (!view.available) return [el("p", {}, "Plug-ins are listed once every node has joined with this version of Systole.")];
  const items = (all) => some(all, ITEMS, (shown) => el("div", {}, shown.map((item) => el("div", {}, item))));
  return [table(["Plug-in", "Versions", "Services", "Used by"], view.plugins.map((plugin) => line(
    [el("strong", {}, plugin.name), plugin.installed ? el("div", { class: "quiet" }, `cluster-wide: ${plugin.installed}`) : "",
      plugin.consistent ? "" : el("div", {}, chip("differs", "bad"))],
    versions(plugin.copies, view.nodes), items(plugin.services), items(plugin.usedBy))))];
}

/** Nodes with the same file in the same state share a line. */
function versions(copies, nodes) {
  const groups = new Map();
  for (const copy of copies) {
    const key = [copy.sha256, copy.origin, copy.state].join(" ");
    groups.set(key, { ...copy, nodes: [...(groups.get(key)?.nodes ?? []), copy.node] });
  }
  return [...groups.values()].map((group) => el("div", {}, chip(group.state, LOOKS[group.state] ?? "bad"), ` ${group.version} `,
    el("code", { title: group.sha256 }, group.sha256.slice(0, 12)),
    ` (${group.origin}) on ${nodes.every((n) => group.nodes.includes(n)) ? "all nodes" : group.nodes.join(", ")}`));
}

function rollouts(all) {
  const state = (r) => (r.inProgress ? chip("in progress", "busy") : r.succeeded ? chip("succeeded", "good") : chip("rolled back", "bad"));
  return all.length ? [el("h2", {}, "Latest rollouts"), table(["State", "Rollout"], [...all].reverse().map((r) => line(state(r), long(r.message))))] : [];
}
