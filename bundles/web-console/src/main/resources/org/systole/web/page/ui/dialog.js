// The page's one dialog. It shows the top of a stack, or else the details that the address names.

import { sessionEvents } from "../model/live.js";
import { redraw } from "../model/redraw.js";
import { html, keyed, nothing } from "./html.js";
import { notices } from "./notices.js";

const stack = [];
let current;

/** `view` is called on every render. `closed` is called if the user closes the dialog. */
export function openDialog(title, view, closed) {
  stack.push({ title, view, closed });
  redraw();
}

export const hasPreviousDialog = () => stack.length > 1;

export function previousDialog() {
  stack.pop();
  redraw();
}

export function closeDialogs() {
  stack.length = 0;
  redraw();
}

sessionEvents.addEventListener("user", closeDialogs);

/** Closes the stack, which may uncover the details of a service or a node. */
export function close() {
  const { closed } = current;
  closeDialogs();
  closed?.();
}

export function dialog(details) {
  current = stack.at(-1) ?? details;
  return html`<dialog id="dialog" aria-labelledby="title" @cancel=${close}>${current ? keyed(stack.at(-1) ?? details.title, html`
    <div class="head">
      <h2 id="title">${current.title}</h2><button type="button" class="close" aria-label="Close the dialog" @click=${close}>×</button>
    </div>
    ${notices()}${current.view()}`) : nothing}</dialog>`;
}

/** Call it after each render. */
export function syncDialog() {
  const element = document.getElementById("dialog");
  if (!current) element.close();
  else if (!element.open) element.showModal();
  else if (!element.contains(document.activeElement)) (element.querySelector("[autofocus]") ?? element.querySelector(".close")).focus();
}
