// The plug-ins of all nodes, their problems and the latest rollouts; installation and rollback.

import { el, line, long, some, table } from "./dom.js";
import { inspect, stateChip } from "./inspection.js";
import { propose, show } from "./orders.js";
import { read } from "./read.js";
import { restrict } from "./roles.js";

export const title = "Plug-ins";

const REFRESH_MILLIS = 2000;
const PROBLEMS = 10;
const ITEMS = 3;
const LARGEST_JAR = 128 << 20;

const chip = (text, look) => el("span", { class: `chip ${look}` }, text);

export function open(box) {
  const content = el("div", { class: "content" }, el("p", { class: "quiet" }, "Loading…"));
  const file = el("input", { type: "file", id: "plugin-file", accept: ".jar,.cfg,.zip", hidden: true });
  file.addEventListener("change", () => {
    const [jar] = file.files;
    file.value = ""; // so that a rebuilt file of the same name counts as a change
    if (jar) install(jar);
  });
  const choose = restrict(el("button", { type: "button", class: "main", onclick: () => file.click() }, "Install a plug-in"), "administrator");
  const inspection = el("div", { class: "content", id: "inspection" });
  box.append(el("div", { class: "buttons left" }, choose, file), inspection, content);
  refresh(content, inspection, "");
}

function install(jar) {
  const heading = `Install ${jar.name} on all nodes`;
  const refuse = (why) => show(heading, el("p", { class: "problem", role: "alert" }, why));
  if (jar.size === 0 || jar.size > LARGEST_JAR) {
    refuse(jar.size === 0 ? "The file is empty." : "The file is larger than the limit of 128 MiB.");
    return;
  }
  propose(heading, "api/plugin-install", { name: jar.name }, { upload: jar });
}

function actions(plugin, nodes, inspection) {
  const button = (label, onclick) => el("button", { type: "button", class: "small", "aria-label": `${label}: ${plugin.name}`, onclick }, label);
  const rollBack = () => propose(`Roll back ${plugin.name} to ${plugin.previous}`, "api/plugin-rollback", { name: plugin.name });
  return el("div", { class: "buttons left" },
    plugin.name.endsWith(".cfg") ? "" : button("Inspect", () => inspect(inspection, plugin.name, nodes)),
    plugin.previous ? restrict(button("Roll back", rollBack), "administrator") : "");
}

/** Redraws only after a change, so that expanded lists and selected text stay. */
async function refresh(box, inspection, drawn) {
  let current = "";
  try {
    const view = await read("api/plugins");
    current = JSON.stringify(view);
    if (current !== drawn) box.replaceChildren(...problems(view), ...plugins(view, inspection), ...rollouts(view.rollouts));
  } catch (refusal) {
    box.replaceChildren(el("p", { class: "problem" }, refusal.message));
  }
  setTimeout(() => box.isConnected && refresh(box, inspection, current), REFRESH_MILLIS);
}

function problems(view) {
  const failures = view.plugins.flatMap((p) => p.copies).filter((c) => c.problem).map((c) => `${c.node}: ${c.problem}`);
  const all = [...view.problems, ...failures];
  const list = (rows) => el("ul", { class: "findings" }, rows.map((p) => el("li", { class: "bad" }, el("span", {}, long(p)))));
  return all.length ? [some(all, PROBLEMS, list)] : [];
}

function plugins(view, inspection) {
  if (!view.available) return [el("p", {}, "Plug-ins are listed once this node has joined its cluster.")];
  const items = (all) => some(all, ITEMS, (shown) => el("div", {}, shown.map((item) => el("div", {}, item))));
  const isShipped = (plugin) => plugin.copies.length > 0 && plugin.copies.every((copy) => copy.origin === "shipped");
  const ownFirst = [...view.plugins].sort((a, b) => isShipped(a) - isShipped(b));
  return [el("h2", {}, "All plug-ins"), table(["Plug-in", "Versions", "Services", "Used by", "Actions"], ownFirst.map((plugin) => line(
    [el("strong", {}, plugin.name), plugin.installed ? el("div", { class: "quiet" }, `cluster-wide: ${plugin.installed}`) : "",
      plugin.consistent ? "" : el("div", {}, chip("differs", "bad"))],
    versions(plugin.copies, view.nodes), items(plugin.services), items(plugin.usedBy), actions(plugin, view.nodes, inspection))))];
}

/** Nodes with the same file in the same state share a line. */
function versions(copies, nodes) {
  const groups = new Map();
  for (const copy of copies) {
    const key = [copy.sha256, copy.origin, copy.state].join(" ");
    groups.set(key, { ...copy, nodes: [...(groups.get(key)?.nodes ?? []), copy.node] });
  }
  return [...groups.values()].map((group) => el("div", {}, stateChip(group.state), ` ${group.version} `,
    el("code", { title: group.sha256 }, group.sha256.slice(0, 12)),
    ` (${group.origin}) on ${nodes.every((n) => group.nodes.includes(n)) ? "all nodes" : group.nodes.join(", ")}`));
}

function rollouts(all) {
  const state = (r) => (r.inProgress ? chip("in progress", "busy") : r.succeeded ? chip("succeeded", "good") : chip("rolled back", "bad"));
  return all.length ? [el("h2", {}, "Latest rollouts"), table(["State", "Rollout"], [...all].reverse().map((r) => line(state(r), long(r.message))))] : [];
}
