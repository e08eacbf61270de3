// The inside of one plug-in on one node, as "systole plugin inspect" reports it.

import { choice } from "../model/drafts.js";
import { session } from "../model/live.js";
import { commandQuery, CONTINUOUSLY } from "../model/queries.js";
import { chip, command, loaded, long, options, some, table } from "../ui/elements.js";
import { html, nothing } from "../ui/html.js";

const ROWS = 12;
const COLUMNS_OF_HALF_WIDTH = 3;
const LOOKS = { active: "good", starting: "busy", satisfied: "", disabled: "", overridden: "", offline: "" };

export const stateChip = (state) => chip(state, LOOKS[state] ?? "bad");

const section = (title, head, items, cells) => (items.length ? html`
  <section class=${head.length > COLUMNS_OF_HALF_WIDTH ? "wide" : ""}><h3>${title}</h3>
    ${some(title, items, ROWS, (shown) => table(head, shown, cells))}</section>` : nothing);

const sections = ({ data }) => html`
  ${data.active ? nothing : html`<p>It has no active bundle on ${data.node}.</p>`}
  ${data.files.filter((file) => file.problem).map((file) => html`<p class="problem">${long(file.problem)}</p>`)}
  <div class="panels">
    ${section("Components", ["Component", "State", "Reason"], data.components, (c) => [c.name, stateChip(c.state), long(c.reason)])}
    ${section("Services", ["Interfaces", "Provides"], data.services, (s) => [s.interfaces, long(s.provides)])}
    ${section("Settings", ["Component", "Setting", "Value", "Source"], data.settings, (s) => [s.component, s.name, html`<code>${s.value}</code>`, s.source])}
    ${section("Calls", ["Call", "Count", "Errors", "Timeouts", "Running", "Mean / max", "Last error"], data.calls,
      (c) => [`${c.type} ${c.operation}`, c.count, c.failures, c.timeouts, c.running, `${c.mean_ms} / ${c.max_ms} ms`, long(c.last_error)])}
    ${section("Imports", ["Package", "Version", "Provider"], data.imports.toSorted((a, b) => !a.provider - !b.provider),
      (i) => [i.package, i.version, i.provider || "none (optional)"])}
    ${section("Embedded libraries", ["File"], data.libraries, (library) => [library.file])}
  </div>`;

export function inspection(name, nodes) {
  const node = choice("inspected node", session.node);
  const inspected = commandQuery(["plugin", "inspect", name, "--node", node.value], { depends: CONTINUOUSLY });
  return html`
    <div id="inspection" class="content">
      <div class="bar"><h2>${name}</h2><label for="inspected-node">Node</label>
        <select id="inspected-node" @input=${node.oninput}>${options(nodes, node.value)}</select><a class="button small" href="#plugins">Hide</a></div>
      ${inspected.command ? html`<p>${command(inspected.command)}</p>` : nothing}${loaded(inspected, sections)}
    </div>`;
}
