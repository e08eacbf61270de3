// The building blocks of all views.

import { choice } from "../model/drafts.js";
import { redraw } from "../model/redraw.js";
import { html, live, nothing, repeat } from "./html.js";
import { ago, clock } from "./words.js";

const expanded = new Set(); // long texts; they may hold secrets, so they are no drafts
let copied;

export const chip = (text, look = "") => html`<span class="chip ${look}">${text}</span>`;
export const quiet = (text) => html`<p class="quiet">${text}</p>`;
export const problem = (text) => (text ? html`<p class="problem words" role="alert">${text}</p>` : nothing);
export const timeAgo = (at) => html`<time title=${clock(at)}>${ago(at)} ago</time>`;
export const output = (label, text) => html`<pre tabindex="0" aria-label=${label}>${text}</pre>`;

/** Renders the value of a query with `view`, and says so if it has none. */
export function loaded({ value, error }, view) {
  return html`${problem(error)}${value !== undefined ? view(value) : error ? nothing : quiet("Loading…")}`;
}

/** Text that may be very long: its beginning, and the rest a click away. */
export function long(text, limit = 600) {
  if (text.length <= limit || expanded.has(text)) return html`<span class="words">${text}</span>`;
  return html`<span class="words">${text.slice(0, limit)}… </span><button type="button" class="link"
    @click=${() => expanded.add(text)}>Show all ${text.length.toLocaleString()} characters</button>`;
}

/** The first items of the list with this name, and the rest when the user asks for them. */
export function some(name, items, limit, view) {
  const all = choice(`all ${name}`, false);
  const shown = all.value ? items : items.slice(0, limit);
  return html`<div>${view(shown)}${shown.length < items.length
    ? html`<button type="button" class="small" @click=${() => all.set(true)}>Show all ${items.length.toLocaleString()}</button>` : nothing}</div>`;
}

/**
 * A table with a row of `cells` for each item. With a `key`, a row and its buttons stay with their item. On a narrow screen,
 * the rows become labelled blocks.
 */
export const table = (head, items, cells, { key = (_, index) => index, look = () => "" } = {}) => html`
  <div class="scroll ${head.length > 2 ? "stacking" : ""}" tabindex="0" role="region" aria-label=${head.join(", ")}><table>
    <thead><tr>${head.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
    <tbody>${repeat(items, key, (item, index) => html`<tr class=${look(item)}>${
      cells(item, index).map((cell, column) => html`<td data-label=${head[column]}><div>${cell}</div></td>`)}</tr>`)}</tbody>
  </table></div>`;

export const findings = (name, texts) =>
  some(name, texts, 10, (shown) => html`<ul class="findings">${shown.map((text) => html`<li class="bad"><span>${long(text)}</span></li>`)}</ul>`);

/** The options of a select, each a value or a pair of value and text. The chosen one stays, even if it is no longer offered. */
export function options(offered, chosen) {
  const all = offered.map((option) => (Array.isArray(option) ? option : [option, option]));
  if (chosen !== undefined && !all.some(([value]) => value === chosen)) all.unshift([chosen, chosen]);
  return repeat(all, ([value]) => value, ([value, text]) => html`<option value=${value} .selected=${live(value === chosen)}>${text}</option>`);
}

export const search = (label, { value, oninput }) => html`<input type="search" placeholder=${label} aria-label=${label}
  autocomplete="off" spellcheck="false" .value=${live(value)} @input=${oninput}>`;

/** Whether the text has all the words of a filter. */
export const matches = (text, filter) => filter.toLowerCase().split(/\s+/).every((word) => text.toLowerCase().includes(word));

async function copy(line, button) {
  try {
    await navigator.clipboard.writeText(line);
    copied = { line, label: "Copied" };
  } catch {
    // Browsers let only secure pages copy.
    getSelection().selectAllChildren(button.previousElementSibling);
    copied = { line, label: "Selected" };
  }
  redraw();
  setTimeout(() => {
    copied = undefined;
    redraw();
  }, 2000);
}

/** A command that can be copied. */
export const command = (line) => html`<span class="command"><code tabindex="0">${line}</code><button type="button" class="copy"
  aria-label="Copy: ${line}" @click=${(event) => copy(line, event.target)}>${copied?.line === line ? copied.label : "Copy"}</button></span>`;
