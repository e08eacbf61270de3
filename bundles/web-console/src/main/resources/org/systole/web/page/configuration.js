// The configuration as text: checked while it is typed, planned before it is applied, and with a way back.

import { byId, el, line, some, table } from "./dom.js";
import { part, stayWhile } from "./live.js";
import { post, propose, show } from "./orders.js";
import { read } from "./read.js";
import { ago, clock, plural } from "./words.js";

export const title = "Configuration";
export const role = "administrator";

const PAUSE = 700; // milliseconds without a key before the text is checked
const FINDINGS = 30;
const VERSIONS = 30;
let draft; // what is being written, and of which version; outlives a look at another screen
let seen; // the version that was in force when we last looked
let timer = 0;
let checking = false;

const edited = () => Boolean(draft) && draft.text !== draft.original;
stayWhile(edited);
addEventListener("beforeunload", (event) => { if (edited()) event.preventDefault(); });

/** The version that is in force, without its last part, which counts changes of the status. */
const inForce = () => part("change")?.version.split(".").slice(0, 2).join(".");

export async function open(box) {
  box.append(editor(), el("section", { "aria-labelledby": "past" }, el("h2", { id: "past" }, "Versions"), el("div", { id: "versions" })));
  await (draft ? write() : load());
  versions();
}

function editor() {
  const text = el("textarea", {
    id: "text", spellcheck: "false", autocomplete: "off", autocapitalize: "off", wrap: "off", "aria-label": "Configuration as XML", "aria-describedby": "review",
  });
  text.addEventListener("input", () => {
    if (!draft) return;
    draft.text = text.value;
    number();
    soon();
  });
  text.addEventListener("scroll", () => { byId("lines").scrollTop = text.scrollTop; });
  return el("div", {},
    el("p", { id: "base", class: "quiet" }),
    el("div", { class: "editor" }, el("pre", { id: "lines", "aria-hidden": "true" }), text),
    el("div", { id: "review" }, el("p", { role: "status" }), el("ul", { class: "findings" }), el("pre", { tabindex: "0", "aria-label": "Pending changes", hidden: true })),
    el("div", { class: "bar apply" },
      el("label", { for: "reason" }, "Reason"), el("input", { id: "reason", autocomplete: "off", placeholder: "Recorded in the configuration history" }),
      el("button", { type: "button", id: "discard", onclick: discard }, "Discard"),
      el("button", { type: "button", id: "apply", class: "main", onclick: apply }, "Preview")));
}

/** Begins with what is in force. */
async function load() {
  try {
    const now = await read("api/configuration");
    const text = now.text.replaceAll(/\r\n?/g, "\n"); // as a text area has it
    draft = { version: now.version, text, original: text };
    write();
  } catch (refusal) {
    say(refusal.message);
  }
}

function write() {
  const text = byId("text");
  if (!text) return;
  text.value = draft.text;
  number();
  base();
  check();
}

function discard() {
  draft = undefined;
  load();
}

function say(sentence) {
  const status = byId("review")?.querySelector("[role=status]");
  if (status && status.textContent !== sentence) status.textContent = sentence;
}

function base() {
  const now = inForce();
  const overtaken = now && draft && now !== draft.version;
  byId("base").textContent = !draft ? "" : overtaken
    ? `Based on version ${draft.version}. The current version is ${now}, by ${part("change").by}; its changes will be kept.` : `Version ${draft.version} (current).`;
}

/** Numbers the lines, which findings name. */
function number() {
  const count = draft.text.split("\n").length;
  const lines = byId("lines");
  if (lines.dataset.count !== String(count)) {
    lines.dataset.count = count;
    lines.textContent = Array.from({ length: count }, (_, i) => i + 1).join("\n");
  }
  byId("apply").disabled = byId("discard").disabled = !edited();
}

function soon() {
  clearTimeout(timer);
  timer = setTimeout(check, PAUSE);
}

/** One text at a time: what was typed meanwhile is checked next. */
async function check() {
  if (checking || !draft) return;
  checking = true;
  const { text, version } = draft;
  try {
    const said = await post("api/review", { version, text });
    if (byId("review") && draft?.text === text) tell(said);
  } catch (refusal) {
    say(refusal.message);
  }
  checking = false;
  if (draft && draft.text !== text && byId("text")) soon();
}

function tell({ findings, differences }) {
  const errors = findings.filter((f) => f.error).length;
  const verdict = errors ? plural(errors, "error") : "Valid";
  const warnings = findings.length - errors;
  say(`${verdict}${warnings ? `, ${plural(warnings, "warning")}` : ""}. ${edited() ? "" : "No changes."}`);
  const list = (shown) => shown.map((f) => el("li", { class: f.error ? "bad" : "" },
    f.line ? el("button", { type: "button", class: "link", onclick: () => go(f) }, `Line ${f.line}`) : "",
    el("span", {}, f.sentence, f.remedy ? el("em", {}, `; ${f.remedy}`) : "")));
  const box = byId("review").querySelector(".findings");
  box.replaceChildren(...list(findings.slice(0, FINDINGS)));
  if (findings.length > FINDINGS) box.append(el("li", {}, `and ${findings.length - FINDINGS} more`));
  const changes = byId("review").querySelector("pre");
  changes.hidden = differences.length === 0;
  changes.textContent = differences.join("\n");
}

/** Puts the cursor where a finding is. */
function go(finding) {
  const text = byId("text");
  const lines = text.value.split("\n");
  const start = lines.slice(0, finding.line - 1).reduce((sum, l) => sum + l.length + 1, 0);
  text.focus();
  text.setSelectionRange(start, start + (lines[finding.line - 1] ?? "").length);
  text.scrollTop = (text.scrollHeight / lines.length) * Math.max(0, finding.line - 6);
}

function apply() {
  propose("Apply the configuration", "api/apply", { version: draft.version, text: draft.text, reason: byId("reason").value }, { done: discard });
}

async function versions() {
  const box = byId("versions");
  try {
    const all = await read("api/changes");
    box?.replaceChildren(some(all, VERSIONS, (shown) => table(["Version", "When", "User", "Changes", "Reason", "Actions"], shown.map((v, i) => line(
      v.version, el("time", { title: clock(v.at) }, `${ago(v.at)} ago`), `${v.user} ${v.client}`, v.what || "unknown on this node", v.reason,
      i === 0 ? "current" : el("span", { class: "together" },
        el("button", { type: "button", class: "small", "aria-label": `Compare version ${v.version}`, onclick: () => compare(v.version) }, "Compare"),
        el("button", { type: "button", class: "small", "aria-label": `Roll back to version ${v.version}`, onclick: () => back(v.version) }, "Roll back")))))));
  } catch (refusal) {
    box?.replaceChildren(el("p", { class: "problem" }, refusal.message));
  }
}

async function compare(version) {
  const text = el("pre", { tabindex: "0", "aria-label": "Changes since this version" }, "Loading…");
  show(`Changes since version ${version}`, text);
  try {
    text.textContent = (await post("api/difference", { version })).text;
  } catch (refusal) {
    text.textContent = refusal.message;
  }
}

const back = (version) => propose(`Roll back to version ${version}`, "api/rollback", { version, reason: byId("reason").value });

export function changed(names) {
  if (!names.has("change") || !draft || inForce() === seen) return;
  seen = inForce();
  if (seen !== draft.version && !edited()) load();
  else base();
  versions();
}
