// The dialog of every change: first the command and its preview, then its result.
//
// Beside what model/actions.js reads, a request may be `grave`, have a `description` in place of a dry run, a function to
// call when it is `done`, and the address to show `next`.

import { action, dismiss, execute, preview, showsAction, testOf, unseenActions } from "../model/actions.js";
import { failover, isSilent } from "../model/failover.js";
import { session } from "../model/live.js";
import { redraw } from "../model/redraw.js";
import { errorsOf } from "../model/requests.js";
import { close, hasPreviousDialog, openDialog, previousDialog } from "./dialog.js";
import { chip, command, long, output, problem, table } from "./elements.js";
import { html, nothing, repeat } from "./html.js";

// The first reason that applies names the button.
const CONFIRMATIONS = [
  ["fences", "This change gets a node fenced.", "Execute and fence"],
  ["stops", "This change stops services.", "Execute and stop services"],
  ["interrupts", "This interrupts the service.", "Execute and interrupt"],
];
const OUTCOMES = {
  running: ["running", "busy", "Running. It continues if you close this dialog."],
  done: ["done", "good", "Done."],
  failed: ["failed", "bad", "It has failed."],
  outdated: ["not executed", "bad", "Not executed: the effect has changed since the preview."],
  unconfirmed: ["not executed", "bad", "Not executed: it needs your confirmation."],
  unknown: ["unknown", "busy", "The outcome is unknown: the time limit has passed, and it may still complete."],
  lost: ["unknown", "busy", "The outcome is unknown: the node has no record of it. Check the audit log before you repeat it."],
};

export const outcomeChip = (outcome) => chip(...OUTCOMES[outcome]);

function printed(label, result) {
  const text = [result.output?.replace(/^Preview token: .*\n?$/m, ""), ...result.warnings ?? []].filter(Boolean).join("\n").trim();
  return html`${text ? output(label, text) : nothing}${result.status.code === 0 ? nothing : problem(errorsOf(result))}`;
}

/** The verdict comes from the checks of this device alone. */
function deviceTest(device, { data }) {
  const checks = (data?.checks ?? []).filter((check) => check.device === device);
  const failed = checks.some(({ passed }) => passed === false);
  const passed = checks.length > 0 && checks.every((check) => check.passed);
  const verdict = ({ passed: result }) => (result ? chip("passed", "good") : result === false ? chip("failed", "bad") : chip("no answer", "busy"));
  return html`
    ${checks.length ? table(["Node", "Test", "Reason"], checks, (check) => [check.node, verdict(check), long(check.reason ?? "")]) : nothing}
    <p role="status" class=${passed ? "" : "problem"}>${device} has ${passed ? "passed its test" : failed ? "failed its test" : "not been tested from every node"}.</p>`;
}

function resultView(id) {
  showsAction(id);
  const { outcome, result, device, command: line } = action(id);
  const file = result?.data?.file?.match(/systole-report-[^/]*$/)?.[0];
  const status = outcome === "running" && isSilent() ? `The outcome is unknown while ${session.node} does not respond.` : OUTCOMES[outcome][2];
  return html`${line ? command(line) : nothing}
    ${device && result ? html`${result.data?.checks?.length ? nothing : printed("Result", result)}${deviceTest(device, result)}`
      : html`${result ? printed("Result", result) : nothing}<p role="status">${status}</p>`}
    ${file ? html`<p><a class="button" href="api/report?name=${file}" download>Download</a></p>` : nothing}`;
}

const closeButton = () => html`<div class="buttons"><button type="button" autofocus @click=${close}>Close</button></div>`;

export const showAction = (id, title) => openDialog(title, () => html`${resultView(id)}${closeButton()}`);

/** Opens the dialog of a request. `previewed` is its dry run, if the caller has made that. */
export function propose(request, previewed) {
  const state = { previewed, id: undefined, note: "", error: "", outcome: "" };
  const refresh = async (note = "") => {
    Object.assign(state, { previewed: undefined, id: undefined, note, error: "" });
    try {
      state.previewed = request.description ? { result: { output: request.description, status: { code: 0 } } } : await preview(request);
    } catch (error) {
      state.error = error.message;
    }
    redraw();
  };
  const start = () => {
    state.id = execute(request, state.previewed, {
      refused: (error) => Object.assign(state, { id: undefined, error }),
      ended: (outcome) => {
        state.outcome = outcome;
        if (outcome === "done") request.done?.();
        if (outcome === "outdated" || outcome === "unconfirmed") refresh(`${OUTCOMES[outcome][2]} Check the new preview above.`);
      },
    });
  };
  const executed = () => html`${resultView(state.id)}
    ${request.test && state.outcome === "done" ? html`<h3>Test of ${request.test}, without switching any power</h3>${resultView(testOf(state.id))}` : nothing}
    ${state.outcome === "failed" && hasPreviousDialog() ? html`<p><button type="button" @click=${previousDialog}>Back</button></p>` : nothing}
    ${closeButton()}`;
  if (!previewed) refresh();
  openDialog(request.title, () => (state.id ? executed() : previewView(request, state, start)), () => {
    if (state.outcome === "done" && request.next) location.hash = request.next;
  });
}

function previewView(request, { previewed, note, error }, start) {
  const ready = previewed?.result.status.code === 0;
  const [, warning, label] = !previewed?.yes ? [] : CONFIRMATIONS.find(([reason]) => previewed.result.data?.confirm?.includes(reason))
    ?? ["", "This change needs your confirmation.", "Execute anyway"];
  return html`
    ${previewed?.command ? command(previewed.command) : nothing}
    ${previewed ? printed("Preview", previewed.result) : error ? nothing : html`<p>Computing the plan…</p>`}${problem(error)}
    <p role="status">${note} ${ready ? warning : previewed && "This command cannot be executed."}</p>
    <div class="buttons">
      <button type="button" @click=${previousDialog}>${hasPreviousDialog() ? "Back" : "Cancel"}</button>
      <button type="button" class="main ${request.grave || previewed?.yes ? "grave" : ""}" ?disabled=${!ready} @click=${start}>${label ?? "Execute"}</button>
    </div>`;
}

/** A line for each action that is running, or that ended while no dialog showed it. */
export function actionNotices() {
  const actions = unseenActions();
  const notice = ([id, title]) => html`
    <li>${outcomeChip(action(id).outcome)}<span>${title}</span>
      <button type="button" class="small" aria-label="Show: ${title}" @click=${() => showAction(id, title)}>Show</button>
      ${action(id).outcome === "running" ? nothing
        : html`<button type="button" class="small" aria-label="Dismiss: ${title}" @click=${() => dismiss(id)}>Dismiss</button>`}</li>`;
  const interrupted = html`
    <li>${outcomeChip("lost")}<span>The previous node stopped responding while it ran your action. See the <a href="#logs">audit log</a>.</span>
      <button type="button" class="small" @click=${() => { failover.interrupted = false; }}>Dismiss</button></li>`;
  return actions.length || failover.interrupted
    ? html`<ul id="actions" aria-label="Your actions">${failover.interrupted ? interrupted : nothing}${repeat(actions, ([id]) => id, notice)}</ul>` : nothing;
}
