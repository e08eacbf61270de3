// Logging in, and every button that changes something: first the command and its plan, then the deed.

import { byId, command, el } from "./dom.js";
import { connect, whoAmI } from "./live.js";
import { restrict } from "./roles.js";

const LABELS = {
  start: "Start", stop: "Stop", move: "Move", clear: "Clear move or ban", cleanup: "Clean up", manage: "Manage",
  unmanage: "Unmanage", standby: "Standby", online: "Bring online", drain: "Drain", fence: "Fence", reboot: "Fence and reboot",
  confirmDown: "Confirm node is down", maintain: "Start maintenance", resume: "End maintenance", drill: "Check all devices",
  restart: "Restart", ban: "Ban", failoverDrill: "Drill", fenceDrill: "Drill with fencing",
  checkFailover: "Check failover targets",
};
const GRAVE = new Set(["fence", "reboot", "confirmDown", "fenceDrill"]);

export const label = (verb) => LABELS[verb] ?? verb;
const dialog = () => byId("dialog");
let lastUser = "admin";

/** Shows a dialog with a title; Escape and Close end it. */
export function show(title, ...content) {
  const box = dialog();
  const close = el("button", { type: "button", class: "close", "aria-label": "Close", onclick: () => box.close() }, "×");
  box.replaceChildren(el("div", { class: "head" }, el("h2", { id: "title" }, title), close), ...content);
  if (!box.open) box.showModal();
  return box;
}

/** Sends a form; with an "upload", that file is the body, and the values go into the address. */
export async function post(path, values, upload) {
  const form = new URLSearchParams(values);
  const answer = await fetch(upload === undefined ? path : `${path}?${form}`, {
    method: "POST",
    headers: { "X-Systole-Token": whoAmI().token },
    body: upload ?? form,
  });
  const said = await answer.json();
  if (!answer.ok) throw new Error(said.error);
  return said;
}

/** Asks for user and password; "then" follows when they were right. */
export function logIn(then = () => {}) {
  const problem = el("p", { class: "problem", role: "alert" });
  const user = el("input", { type: "text", id: "user", value: lastUser, autocomplete: "username", required: true, autocapitalize: "none", spellcheck: "false" });
  const password = el("input", { type: "password", id: "password", autocomplete: "current-password", required: true });
  const form = el("form", {},
    el("label", { for: "user" }, "User"), user,
    el("label", { for: "password" }, "Password"), password,
    el("p", { class: "quiet" }, `Create users with "systole user add". The admin password of ${whoAmI().node} is stored in var/admin.password in the node's directory; only root can read it.`),
    problem, el("div", { class: "buttons" }, el("button", { class: "main" }, "Log in")));
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    problem.textContent = "";
    try {
      await post("api/login", { user: user.value, password: password.value });
      lastUser = user.value;
      dialog().close();
      await connect();
      then();
    } catch (refusal) {
      problem.textContent = refusal.message;
      password.select();
    }
  });
  show("Log in", form);
  password.focus();
}

export async function logOut() {
  await post("api/logout", {});
  await connect();
}

const UNSAFE = 107; // the exit code of a command that would cause an outage, and was not told to
const PREVIEW_DIFFERS = 120; // the effect is no longer that of the preview, and the output is the new preview

/**
 * Shows a command and what it would do, and does it when asked to; "done" follows when it was done, "failed" says what it
 * means when it was not. "shown" replaces the command that the node reports; it gets the options that were added.
 */
export async function propose(title, path, values, { shown, upload, grave = false, done = () => {}, failed = "The command failed; see the reason above." } = {}) {
  const plan = el("pre", { tabindex: "0", "aria-label": "Preview" }, "Computing the plan…");
  const status = el("p", { role: "status" });
  const go = el("button", { type: "button", class: grave ? "main grave" : "main", disabled: true }, "Execute");
  const cancel = el("button", { type: "button", onclick: () => dialog().close() }, "Cancel");
  const line = el("div", {});
  show(title, line, plan, status, el("div", { class: "buttons" }, cancel, go));
  let expect = ""; // the token of the preview that was shown last
  const ask = async (run) => {
    const said = await post(path, { ...values, run, expect }, upload);
    expect = said.preview || expect;
    line.replaceChildren(command(await shown?.(values.yes === "yes" ? " --yes" : "") ?? said.command));
    plan.textContent = said.text;
    return said.exit;
  };
  const offersYes = (exit) => {
    if (exit !== UNSAFE || values.yes === "yes" || !plan.textContent.includes("--yes")) return false;
    const stops = !plan.textContent.includes("because the outcome is not known") && /\bstop/.test(plan.textContent);
    const fences = plan.textContent.includes("would be fenced");
    values.yes = "yes";
    status.textContent = `Not executed yet: this change ${fences ? "would get a node fenced" : stops ? "would stop services" : "needs your confirmation"}.`;
    go.textContent = fences ? "Execute and fence" : stops ? "Execute and stop services" : "Execute anyway";
    go.classList.add("grave");
    go.disabled = false;
    return true;
  };
  const asksAgain = (exit) => {
    if (exit !== PREVIEW_DIFFERS) return false;
    delete values.yes; // it confirmed another effect
    status.textContent = "Not executed: the effect has changed since the preview. Check the new preview above.";
    go.textContent = "Execute";
    go.classList.toggle("grave", grave);
    go.disabled = false;
    return true;
  };
  try {
    const exit = await ask("no");
    if (!offersYes(exit)) {
      go.disabled = exit !== 0;
      status.textContent = exit === 0 ? "" : "This command cannot be executed; see the reason above.";
    }
  } catch (refusal) {
    plan.textContent = refusal.message;
  }
  go.addEventListener("click", async () => {
    go.disabled = true;
    status.textContent = "Waiting for the cluster…";
    try {
      const exit = await ask("yes");
      if (asksAgain(exit) || offersYes(exit)) return;
      status.textContent = exit === 0 ? "Done." : failed;
      if (exit === 0) done();
    } catch (refusal) {
      status.textContent = refusal.message;
    }
    cancel.textContent = "Close";
    cancel.focus();
  });
}

/** Shows what the order would do, and does it when asked to. */
export function order(wish, more = {}) {
  const title = `${label(wish.verb)}${wish.object ? `: ${wish.object}` : ""}${wish.node ? ` ${wish.verb === "ban" ? "from" : "to"} ${wish.node}` : ""}`;
  const values = { kind: wish.kind, object: wish.object ?? "", verb: wish.verb, node: wish.node ?? "" };
  return propose(title, "api/order", values, { grave: GRAVE.has(wish.verb), ...more });
}

/** A button for an order; without a login it asks for one. */
export function button(wish, more = {}, outcome = {}) {
  const press = () => (whoAmI().token ? order(wish, outcome) : logIn(() => order(wish, outcome)));
  const grave = GRAVE.has(wish.verb) ? "small grave" : "small";
  return restrict(el("button", { type: "button", class: grave, "data-key": `${wish.verb} ${wish.object}`, onclick: press, ...more }, label(wish.verb)), "operator");
}

export const testMessage = () => propose("Send test alert", "api/test-message", {}, { failed: "The test alert was not delivered to all recipients; see the reason above." });

/** Has the node make the archive, then offers it. */
export function report() {
  const name = `systole-report-${new Date().toISOString().slice(0, 19).replace("T", "-").replaceAll(":", "")}.tar.gz`;
  const link = el("a", { class: "button", href: `api/report?name=${name}`, download: name }, "Download");
  const proposed = propose("Create report", "api/report", { name }, { done: () => go.replaceWith(link) });
  const go = dialog().querySelector("button.main");
  return proposed;
}
