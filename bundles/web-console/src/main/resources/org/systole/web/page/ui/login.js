// Logging in and out.

import { discardAllDrafts } from "../model/drafts.js";
import { connect, session } from "../model/live.js";
import { redraw } from "../model/redraw.js";
import { post } from "../model/requests.js";
import { closeDialogs, openDialog } from "./dialog.js";
import { problem } from "./elements.js";
import { html } from "./html.js";

let lastUser = "admin";

/** Asks for user and password, and calls `then` when they were right. */
export function logIn(then) {
  let error;
  const submit = async (event) => {
    event.preventDefault();
    const { user, password } = event.target.elements;
    error = undefined;
    try {
      await post("api/login", { user: user.value, password: password.value });
      lastUser = user.value;
      await connect();
      closeDialogs();
      then?.();
    } catch (refusal) {
      error = refusal.message;
      password.select();
    }
    redraw();
  };
  openDialog("Log in", () => html`
    <form @submit=${submit}>
      <label for="user">User</label>
      <input type="text" id="user" value=${lastUser} autocomplete="username" required autocapitalize="none" spellcheck="false">
      <label for="password">Password</label>
      <input type="password" id="password" autocomplete="current-password" required autofocus>
      <p class="quiet">Create users with "systole user add". The admin password of ${session.node} is stored in var/admin.password
        in the node's directory; only root can read it.</p>
      ${problem(error)}
      <div class="buttons"><button class="main">Log in</button></div>
    </form>`);
}

export async function logOut() {
  try {
    await post("api/logout");
  } catch (error) {
    openDialog("Log out", () => problem(`You are still logged in. ${error.message}`));
    return;
  }
  discardAllDrafts();
  await connect();
}

export const loginPrompt = (what) =>
  html`<p>${what} require a login. <button type="button" class="link" @click=${() => logIn()}>Log in</button></p>`;
