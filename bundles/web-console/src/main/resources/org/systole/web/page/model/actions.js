// Previews and executes commands. The node keeps each execution under an id that the page has chosen, so that its result
// does not depend on a response or an open dialog.
//
// A request has a `title`, and an `order`, the `words` of a command or the lines of a `batch`. It may have `input`, a
// `reason`, the names of `secrets`, a file to `upload`, and the fence device to `test` afterwards.

import { draft, setDraft } from "./drafts.js";
import { session, sessionEvents } from "./live.js";
import { query } from "./queries.js";
import { commandFields, post, Refusal } from "./requests.js";

const UNSAFE = 107;
const PREVIEW_DIFFERS = 120;
const TIMEOUT = 124;
const RESPONSE_LIMIT = 10000;
const UNSEEN = "unseen actions";
const listeners = new Map();
const sending = new Set();
const shown = new Set();

sessionEvents.addEventListener("user", () => listeners.clear());

function send({ order, words, batch, input, reason, secrets, upload }, options, timeout) {
  const command = order ?? (batch ? { ...commandFields(...batch), batch: "yes" } : commandFields(words));
  return post(upload ? "api/upload" : "api/command", { ...command, input, reason, secrets: secrets?.join("\n"), ...options }, { upload, timeout });
}

/** The dry run, with its `command` and `result`. If the command needs --yes, `yes` is set and the dry run had it. */
export async function preview(request) {
  const first = await send(request, { preview: "yes" });
  if (!first.result.data?.confirm?.length) return first;
  return { ...await send(request, { preview: "yes", yes: "yes" }), yes: "yes" };
}

/** Starts what was previewed, and returns its id at once. `ended` gets the outcome, and `refused` the reason for no start. */
export function execute(request, { result, yes }, { ended, refused }) {
  const id = crypto.getRandomValues(new Uint32Array(3)).join("-");
  const options = { id, title: request.title, test: request.test, yes, expect: result.data?.preview_token };
  sending.add(id);
  setDraft(UNSEEN, { [id]: request.title });
  listeners.set(id, (outcome) => {
    if (outcome === "done" && request.test) setDraft(UNSEEN, { [testOf(id)]: `Test ${request.test}` });
    ended(outcome);
  });
  send(request, options, request.upload ? undefined : RESPONSE_LIMIT).catch((error) => {
    if (!(error instanceof Refusal)) return;
    dismiss(id);
    refused(error.message);
  }).finally(() => {
    sending.delete(id);
    setDraft(UNSEEN, {});
  });
  return id;
}

export const testOf = (id) => `${id}-test`;

export function outcomeOf(code) {
  if (code === undefined) return "running";
  return { 0: "done", [PREVIEW_DIFFERS]: "outdated", [TIMEOUT]: "unknown" }[code] ?? "failed";
}

/**
 * The node's record of an action, with its `outcome`: running, done, failed, outdated (its preview was), unconfirmed (it
 * needs --yes), unknown (it timed out), or lost (the node has no record).
 */
export function action(id) {
  const { value } = sending.has(id) ? {} : query("api/action", { id });
  if (value && !value.id) return { outcome: "lost" };
  const unconfirmed = value?.code === UNSAFE && value.result.data?.confirm?.length > 0 && !value.command.includes(" --yes");
  return { ...value, outcome: unconfirmed ? "unconfirmed" : outcomeOf(value?.code) };
}

/** The user's latest actions on this node, newest first. */
export const recentActions = () => (session.token ? query("api/actions").value ?? [] : []);

/** The ids and titles of the actions that are running, or whose result the user has not seen. */
export function unseenActions() {
  const running = recentActions().filter(({ code }) => code === undefined).map(({ id, title }) => [id, title]);
  return session.token ? [...new Map([...running, ...Object.entries(draft(UNSEEN))])] : [];
}

export const runningActions = () => unseenActions().filter(([id]) => action(id).outcome === "running");

export function dismiss(id) {
  listeners.delete(id);
  setDraft(UNSEEN, { [id]: undefined });
}

/** A dialog calls this when it is rendered. */
export const showsAction = (id) => shown.add(id);

/** Call it after each render. */
export function followActions() {
  for (const id of session.token ? Object.keys(draft(UNSEEN)) : []) {
    const { outcome } = action(id);
    if (outcome === "running" || outcome === "lost") continue;
    const listener = listeners.get(id);
    listeners.delete(id);
    listener?.(outcome);
    if (shown.has(id)) dismiss(id);
  }
  shown.clear();
}
