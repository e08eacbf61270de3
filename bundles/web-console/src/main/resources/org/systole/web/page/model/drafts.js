// What a user has typed or chosen, by form and field. It belongs to that user, and lasts until it is executed or discarded,
// the user logs out or the tab is closed. It survives a reload, except for what may be secret, which is never stored.

import { session, sessionEvents } from "./live.js";
import { redraw } from "./redraw.js";

const byUser = new Map();
const shown = new Set();
const storageKey = () => `drafts ${session.user}`;

function own() {
  if (!byUser.has(session.user)) {
    byUser.set(session.user, { stored: new Map(JSON.parse(sessionStorage.getItem(storageKey()) ?? "[]")), secret: new Map() });
  }
  return byUser.get(session.user);
}

function save() {
  sessionStorage.setItem(storageKey(), JSON.stringify([...own().stored]));
  redraw();
}

// What a guest has chosen stays after the login.
sessionEvents.addEventListener("user", () => {
  if (!session.user) return;
  byUser.get("")?.stored.forEach((values, key) => own().stored.set(key, values));
  byUser.delete("");
  sessionStorage.removeItem("drafts ");
});

export const draft = (key) => ({ ...own().stored.get(key), ...own().secret.get(key) });

/** Sets fields of a draft. One that is undefined is removed. */
export function setDraft(key, values, { secret = false } = {}) {
  const [drafts, others] = secret ? [own().secret, own().stored] : [own().stored, own().secret];
  for (const name of Object.keys(values)) delete others.get(key)?.[name];
  drafts.set(key, Object.fromEntries(Object.entries({ ...drafts.get(key), ...values }).filter(([, value]) => value !== undefined)));
  save();
}

export function discardDraft(key) {
  own().stored.delete(key);
  own().secret.delete(key);
  save();
}

export function discardAllDrafts() {
  byUser.delete(session.user);
  sessionStorage.removeItem(storageKey());
}

/** One value, such as a filter, with the handler of the input that sets it. */
export function choice(name, initial = "") {
  const set = (value) => setDraft("choices", { [name]: value });
  return { value: own().stored.get("choices")?.[name] ?? initial, set, oninput: (event) => set(event.target.value) };
}

/** A form calls this when it is rendered. */
export const showsDraft = (key) => shown.add(key);
export const resetShownDrafts = () => shown.clear();
export const hasUnsavedInput = () => [...shown].some((key) => Object.keys(draft(key)).length > 0);
