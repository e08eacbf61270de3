// Makes elements. Text is always set as text, so nothing that a name or an agent says becomes markup.

/** An element with attributes; "on..." are listeners, true and false switch an attribute on and off. */
export function el(name, attributes = {}, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith("on")) {
      element.addEventListener(key.slice(2), value);
    } else if (value === true) {
      element.setAttribute(key, "");
    } else if (value !== false && value !== undefined) {
      element.setAttribute(key, value);
    }
  }
  element.append(...children.flat().filter((child) => child !== undefined && child !== ""));
  return element;
}

export const byId = (id) => document.getElementById(id);

/** Puts new content into an element; who was on a thing with the same data-key stays on it. */
export function fill(element, ...children) {
  const key = element.contains(document.activeElement) ? document.activeElement.dataset.key : undefined;
  element.replaceChildren(...children.flat().filter((child) => child !== undefined && child !== ""));
  if (key) {
    [...element.querySelectorAll("[data-key]")].find((e) => e.dataset.key === key)?.focus({ preventScroll: true });
  }
}

/** Text that may be very long: its beginning, and the rest a click away. */
export function long(text, limit = 600) {
  if (text.length <= limit) {
    return el("span", { class: "words" }, text);
  }
  const words = el("span", { class: "words" }, `${text.slice(0, limit)}… `);
  const more = el("button", { type: "button", class: "link", onclick: () => words.replaceChildren(text) },
    `Show all ${text.length.toLocaleString()} characters`);
  words.append(more);
  return words;
}

/** A word as a shell takes it. */
export const quoted = (word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** A table that scrolls by itself where it is too wide. */
export function table(head, rows) {
  return el("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": head.join(", ") },
    el("table", {}, el("thead", {}, el("tr", {}, head.map((h) => el("th", { scope: "col" }, h)))), el("tbody", {}, rows)));
}

/** A row of it. */
export const line = (...cells) => el("tr", {}, cells.map((c) => el("td", {}, c)));

/** A table whose rows, each a list of cells, become labelled blocks on a narrow screen. */
export function stackingTable(head, rows) {
  const box = table(head, rows.map((cells) => el("tr", {}, cells.map((cell, column) => el("td", { "data-label": head[column] }, cell)))));
  box.classList.add("stacking");
  return box;
}

/** A list of which so much is shown first, and the rest when asked for. */
export function some(items, limit, draw) {
  const box = el("div", {}, draw(items.slice(0, limit)));
  if (items.length > limit) {
    box.append(el("button", { type: "button", class: "small", onclick: () => box.replaceChildren(draw(items)) },
      `Show all ${items.length.toLocaleString()}`));
  }
  return box;
}

/** A command that can be copied. */
export function command(line) {
  const copy = el("button", { type: "button", class: "copy", "aria-label": `Copy: ${line}` }, "Copy");
  copy.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(line);
      copy.textContent = "Copied";
    } catch {
      // Browsers let only secure pages copy; the text can still be marked.
      getSelection().selectAllChildren(copy.previousElementSibling);
      copy.textContent = "Selected";
    }
    setTimeout(() => { copy.textContent = "Copy"; }, 2000);
  });
  return el("span", { class: "command" }, el("code", { tabindex: "0" }, line), copy);
}
