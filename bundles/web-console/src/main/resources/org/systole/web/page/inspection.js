// The inside of one plug-in on one node, as "systole plugin inspect" reports it.

import { command, el, line, long, quoted, some, table } from "./dom.js";
import { load } from "./forms.js";
import { whoAmI } from "./live.js";
import { post } from "./orders.js";

const ROWS = 12;
const COLUMNS_OF_HALF_WIDTH = 3;
const LOOKS = { active: "good", starting: "busy", satisfied: "", disabled: "", overridden: "", offline: "" };

export const stateChip = (state) => el("span", { class: `chip ${LOOKS[state] ?? "bad"}` }, state);

/** Shows the plug-in in the box, first for the node that serves the page. */
export function inspect(box, name, nodes) {
  const details = el("div", { class: "content" });
  const refresh = () => load(details, async () => sections((await post("api/plugin", { name, node: node.value })).data));
  const node = el("select", { id: "inspected-node", onchange: refresh },
    nodes.map((each) => el("option", { selected: each === whoAmI().node }, each)));
  const heading = el("h2", { tabindex: "-1" }, name);
  box.replaceChildren(el("div", { class: "bar" }, heading, el("label", { for: "inspected-node" }, "Node"), node,
    el("button", { type: "button", class: "small", onclick: refresh }, "Refresh"),
    el("button", { type: "button", class: "small", onclick: () => box.replaceChildren() }, "Hide")), details);
  heading.focus();
  refresh();
}

function section(title, head, items, cells) {
  const look = head.length > COLUMNS_OF_HALF_WIDTH && "wide";
  const draw = (shown) => table(head, shown.map((item) => line(...cells(item))));
  return items.length ? [el("section", { class: look }, el("h3", {}, title), some(items, ROWS, draw))] : [];
}

function sections(data) {
  const imports = [...data.imports].sort((a, b) => !a.provider - !b.provider);
  return [
    el("p", {}, data.active ? "" : `It has no active bundle on ${data.node}. `,
      command(`systole plugin inspect ${quoted(data.name)} --node ${quoted(data.node)}`)),
    ...data.files.filter((file) => file.problem).map((file) => el("p", { class: "problem" }, long(file.problem))),
    el("div", { class: "panels" },
      section("Components", ["Component", "State", "Reason"], data.components, (c) => [c.name, stateChip(c.state), long(c.reason)]),
      section("Services", ["Interfaces", "Provides"], data.services, (s) => [s.interfaces, long(s.provides)]),
      section("Settings", ["Component", "Setting", "Value", "Source"], data.settings,
        (s) => [s.component, s.name, el("code", {}, s.value), s.source]),
      section("Calls", ["Call", "Count", "Errors", "Timeouts", "Running", "Mean / max", "Last error"], data.calls,
        (c) => [`${c.type} ${c.operation}`, `${c.count}`, `${c.failures}`, `${c.timeouts}`, `${c.running}`, `${c.mean_ms} / ${c.max_ms} ms`, long(c.last_error)]),
      section("Imports", ["Package", "Version", "Provider"], imports, (i) => [i.package, i.version, i.provider || "none (optional)"]),
      section("Embedded libraries", ["File"], data.libraries, (l) => [l.file])),
  ];
}
