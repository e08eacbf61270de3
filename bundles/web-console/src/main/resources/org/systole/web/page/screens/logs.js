// The user's own actions, the cluster's audit log, and the log of the node that serves the page.

import { outcomeOf, recentActions } from "../model/actions.js";
import { choice } from "../model/drafts.js";
import { session } from "../model/live.js";
import { commandQuery, CONTINUOUSLY, query } from "../model/queries.js";
import { outcomeChip, showAction } from "../ui/action.js";
import { button, permits } from "../ui/buttons.js";
import { chip, loaded, long, matches, quiet, search, some, table, timeAgo } from "../ui/elements.js";
import { html, nothing } from "../ui/html.js";
import { clock } from "../ui/words.js";

export const title = "Logs";

const LOOKS = { done: "good", refused: "bad", failed: "bad", unknown: "busy" };
const ACTIONS = 5;

const actionRow = ({ id, title: name, started, code }) =>
  [timeAgo(started), name, outcomeChip(outcomeOf(code)), button("Show", () => showAction(id, name), { name: `Show the result: ${name}` })];

function auditRow(record) {
  const [, result, details] = record.outcome.match(/^([^:]*):? ?(.*)$/s);
  return [record.time, record.user, `${record.interface} on ${record.node}${record.from ? `, from ${record.from}` : ""}`,
    html`<code>${long(record.command, 200)}</code>`, html`${chip(result, LOOKS[result])} ${long(details, 200)}`];
}

function auditLog() {
  const filter = choice("audit log");
  const records = ({ data }) => {
    const found = data.changes.map((record) => ({ ...record, time: clock(record.time) }))
      .filter((record) => matches(Object.values(record).join(" "), filter.value)).toReversed();
    return found.length ? html`<div class="audit">${table(["Time", "User", "Through", "Command", "Result"], found, auditRow)}</div>` : quiet("No entries.");
  };
  return html`<div class="bar"><h2>Audit log</h2>${search("Filter the audit log", filter)}</div>
    ${loaded(commandQuery(["history", "audit"], { depends: CONTINUOUSLY }), records)}`;
}

function nodeLog() {
  const filter = choice("log");
  const lines = (all) => {
    const found = all.filter((line) => matches(line, filter.value));
    return found.length ? html`<div class="log" tabindex="0" role="log" aria-live="off" aria-label="Log of ${session.node}"><pre>${
      found.map((line) => html`<span>${line}</span>`)}</pre></div>` : quiet("No entries.");
  };
  return html`<div class="bar"><h2>Log of ${session.node}</h2>${search("Filter the log", filter)}</div>
    ${loaded(query("api/log", {}, { depends: CONTINUOUSLY }), lines)}`;
}

export const view = () => html`
  ${recentActions().length ? html`<h2>Your actions on ${session.node}</h2>${
    some("actions", recentActions(), ACTIONS, (shown) => table(["When", "Action", "Outcome", "Result"], shown, actionRow, { key: ({ id }) => id }))}` : nothing}
  ${auditLog()}${permits("administrator") ? nodeLog() : nothing}`;
