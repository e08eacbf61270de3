// Disables what the user's role does not permit. The node enforces the rights; this only shows them in advance.

import { whoAmI } from "./live.js";

const ROLES = ["viewer", "operator", "administrator"];

/** A guest may press any button, and is then asked to log in. */
export const permits = (role) => !whoAmI().token || ROLES.indexOf(whoAmI().role) >= ROLES.indexOf(role);

/** Disables the button unless the user has at least this role. */
export function restrict(button, role) {
  button.dataset.role = role;
  button.disabled = !permits(role);
  button.title = button.disabled ? `Requires the role ${role}` : "";
  return button;
}

/** Updates all buttons after a login or a logout. */
export const updateRestrictions = () => document.querySelectorAll("[data-role]").forEach((button) => restrict(button, button.dataset.role));
