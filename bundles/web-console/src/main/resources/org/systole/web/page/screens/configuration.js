// The configuration as text: checked while it is typed, previewed before it is applied, and with a way back.

import { discardDraft, draft, setDraft } from "../model/drafts.js";
import { configurationVersion, part } from "../model/live.js";
import { commandQuery, ON_CONFIGURATION, query } from "../model/queries.js";
import { post } from "../model/requests.js";
import { propose } from "../ui/action.js";
import { button } from "../ui/buttons.js";
import { openDialog } from "../ui/dialog.js";
import { loaded, long, output, problem, some, table, timeAgo } from "../ui/elements.js";
import { html, live, nothing } from "../ui/html.js";
import { author, plural } from "../ui/words.js";

export const title = "Configuration";
export const role = "administrator";

const DRAFT = "configuration"; // its text, the original and its version, and a reason
const FINDINGS = 30;
const VERSIONS = 30;

/** The text may hold secrets. */
const edit = (values) => setDraft(DRAFT, values, { secret: true });

export const isEdited = () => draft(DRAFT).text !== undefined;

/** Puts the cursor on a line. */
function goTo(line) {
  const area = document.getElementById("text");
  const lines = area.value.split("\n");
  const start = lines.slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0);
  area.focus();
  area.setSelectionRange(start, start + (lines[line - 1] ?? "").length);
  area.scrollTop = (area.scrollHeight / lines.length) * Math.max(0, line - 6);
}

async function rebase() {
  const { version, text } = draft(DRAFT);
  try {
    const rebased = await post("api/rebase", { version, text });
    if (draft(DRAFT).text === text) edit({ ...rebased, original: undefined });
  } catch (error) {
    openDialog("Keep my changes", () => problem(error.message));
  }
}

const finding = ({ error, line, sentence, remedy }) => html`
  <li class=${error ? "bad" : ""}>${line ? html`<button type="button" class="link" @click=${() => goTo(line)}>Line ${line}</button>` : nothing}
    <span>${sentence}${remedy ? html`<em>; ${remedy}</em>` : nothing}</span></li>`;

function review(version, text) {
  const { value, error, asked } = query("api/review", { version, text }, { key: "review", depends: ON_CONFIGURATION });
  const { findings = [], differences = [] } = value ?? {};
  const errors = findings.filter((each) => each.error).length;
  const warnings = findings.length - errors;
  const verdict = `${errors ? plural(errors, "error") : "Valid"}${warnings ? `, ${plural(warnings, "warning")}` : ""}.${isEdited() ? "" : " No changes."}`;
  return html`
    <div id="review">
      <p role="status">${error ?? (asked?.text === text ? verdict : "Checking…")}</p>
      <ul class="findings">${findings.slice(0, FINDINGS).map(finding)}${findings.length > FINDINGS ? html`<li>and ${findings.length - FINDINGS} more</li>` : nothing}</ul>
      ${findings.some(({ code }) => code === "conflict") ? html`<p>${button("Keep my changes", rebase)}
        bases your text on the current version. Where both have changed an object, yours replaces the other.</p>` : nothing}
      ${differences.length ? output("Pending changes", differences.join("\n")) : nothing}
    </div>`;
}

function editor(current) {
  const shown = isEdited() ? draft(DRAFT) : { version: current.version, text: current.text.replaceAll(/\r\n?/g, "\n") }; // as a text area has it
  const { version, text } = shown;
  const original = isEdited() ? shown.original : text;
  const { reason = "" } = draft(DRAFT);
  const oninput = ({ target }) => edit({ version, original, text: target.value === original ? undefined : target.value });
  const apply = () => propose({
    title: "Apply the configuration", words: ["apply", "--file", "-", "--prune", "--since", version], input: text, reason,
    done: () => draft(DRAFT).text === text && discardDraft(DRAFT),
  });
  const isOvertaken = isEdited() && part("change") && configurationVersion() !== version;
  return html`
    <div>
      <p id="base" class="quiet">${isOvertaken
        ? `Based on version ${version}. The current version is ${configurationVersion()}; its changes will be kept.` : `Version ${version}.`}</p>
      <div class="editor">
        <pre aria-hidden="true">${text.split("\n").map((_, index) => index + 1).join("\n")}</pre>
        <textarea id="text" spellcheck="false" autocomplete="off" autocapitalize="off" wrap="off" aria-label="Configuration as XML" aria-describedby="review"
          .value=${live(text)} @input=${oninput} @scroll=${({ target }) => { target.previousElementSibling.scrollTop = target.scrollTop; }}></textarea>
      </div>
      ${review(version, text)}
      <div class="bar apply">
        <label for="reason">Reason</label>
        <input id="reason" autocomplete="off" placeholder="Recorded in the configuration history" .value=${live(reason)}
          @input=${({ target }) => edit({ reason: target.value })}>
        ${button("Discard", () => discardDraft(DRAFT), { look: "", disabled: !isEdited() })}${button("Preview", apply, { look: "main", disabled: !isEdited() })}
      </div>
    </div>`;
}

const compare = (version) => openDialog(`Changes since version ${version}`, () =>
  loaded(commandQuery(["config", "diff", version], { depends: ON_CONFIGURATION }),
    ({ data }) => output("Changes since this version", data.difference.join("\n") || "None.")));

function versionRow({ version, at, user, client, what, reason }, index) {
  const rollBack = `Roll back to version ${version}`;
  return [version, timeAgo(at), author(user, client), long(what || "unknown on this node", 200), reason, index === 0 ? "current" : html`
    <span class="together">${button("Compare", () => compare(version), { name: `Compare version ${version}` })}
      ${button("Roll back", () => propose({ title: rollBack, words: ["config", "rollback", version] }), { name: rollBack })}</span>`];
}

const versions = (all) => some("versions", all, VERSIONS, (shown) =>
  table(["Version", "When", "User", "Changes", "Reason", "Actions"], shown, versionRow, { key: ({ version }) => version }));

export const view = () => html`
  ${loaded(query("api/configuration", {}, { depends: ON_CONFIGURATION }), editor)}
  <section id="versions"><h2>Versions</h2>${loaded(query("api/changes"), versions)}</section>`;
