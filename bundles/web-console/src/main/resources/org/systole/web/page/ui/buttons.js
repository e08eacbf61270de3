// Buttons. The node enforces the user's rights; a disabled button only shows them in advance.

import { session } from "../model/live.js";
import { propose } from "./action.js";
import { html, nothing } from "./html.js";
import { logIn } from "./login.js";

const ROLES = ["viewer", "operator", "administrator"];
const LABELS = {
  start: "Start", stop: "Stop", move: "Move", clear: "Clear move or ban", cleanup: "Clean up", manage: "Manage",
  unmanage: "Unmanage", standby: "Standby", online: "Bring online", fence: "Fence", confirmDown: "Confirm node is down",
  maintain: "Start maintenance", resume: "End maintenance", drill: "Check all devices", restart: "Restart", ban: "Ban",
  failoverDrill: "Drill", fenceDrill: "Drill with fencing", checkFailover: "Check failover targets",
};
const GRAVE = new Set(["fence", "confirmDown", "fenceDrill"]);

/** A guest may press any button, and is then asked to log in. */
export const permits = (role) => !session.token || ROLES.indexOf(session.role) >= ROLES.indexOf(role);

/** `name` is for those who do not see the button's surroundings. */
export function button(label, press, { role = "viewer", look = "small", name, disabled = false } = {}) {
  return html`<button type="button" class=${look} aria-label=${name ?? nothing} ?disabled=${disabled || !permits(role)}
    title=${permits(role) ? nothing : `Requires the role ${role}`} @click=${() => (session.token ? press() : logIn(press))}>${label}</button>`;
}

/** A button for one of the operations that the MBeans have too. */
export function orderButton(kind, object, verb, { node = "", label = LABELS[verb] } = {}) {
  const name = object ? `${label}: ${object}` : label;
  const title = `${name}${node && ` ${verb === "ban" ? "from" : "to"} ${node}`}`;
  const grave = GRAVE.has(verb);
  return button(label, () => propose({ title, grave, order: { kind, object, verb, node } }), { role: "operator", look: grave ? "small grave" : "small", name });
}

export const testAlertButton = () =>
  button("Send test alert", () => propose({ title: "Send test alert", words: ["notify", "test"] }), { role: "administrator" });
