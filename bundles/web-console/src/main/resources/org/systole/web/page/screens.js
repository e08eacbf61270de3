// The screens behind the first one. The address names the one that is shown.

import * as configuration from "./configuration.js";
import * as create from "./create.js";
import { byId, el } from "./dom.js";
import * as fencing from "./fencing.js";
import { whoAmI } from "./live.js";
import * as logs from "./logs.js";
import { logIn } from "./orders.js";
import * as outages from "./outages.js";
import * as plugins from "./plugins.js";
import { permits } from "./roles.js";
import * as settings from "./settings.js";
import * as users from "./users.js";
import * as whatif from "./whatif.js";

const SCREENS = new Map([["what-if", whatif], ["configuration", configuration], ["fencing", fencing], ["plugins", plugins],
  ["outages", outages], ["last-failover", outages], ["create", create], ["settings", settings], ["logs", logs], ["users", users]]);
let shown = "";

const named = () => (SCREENS.has(location.hash.slice(1)) ? location.hash.slice(1) : "");

/** Shows what the address names, unless that is there already. */
export function route() {
  const name = named();
  const { node, token } = whoAmI();
  const state = `${name} ${node} ${Boolean(token)}`;
  if (state === shown) return;
  const moved = shown !== "" && !shown.startsWith(`${name} `);
  shown = state;
  for (const link of document.querySelectorAll("#screens a")) {
    link.toggleAttribute("aria-current", link.hash.slice(1) === (name || "overview"));
    if (link.hasAttribute("aria-current")) link.setAttribute("aria-current", "page");
  }
  const box = byId("screen");
  byId("overview").hidden = name !== "";
  box.hidden = name === "";
  if (name) open(box, SCREENS.get(name), Boolean(token));
  else box.replaceChildren();
  if (moved) {
    scrollTo(0, 0);
    if (name) box.focus({ preventScroll: true });
  }
}

function open(box, screen, admitted) {
  const content = el("div", { class: "content" });
  box.replaceChildren(el("h1", { id: "screen-title" }, screen.title), content);
  if (!permits(screen.role ?? "viewer")) {
    content.append(el("p", {}, `This screen requires the role ${screen.role}.`));
  } else if (admitted) {
    screen.open(content);
  } else {
    content.append(el("p", {}, "This screen requires a login."),
      el("button", { type: "button", class: "main", onclick: () => logIn() }, "Log in"));
  }
}

/** Tells the screen that is shown which parts of the cluster changed. */
export function changed(names) {
  route();
  const screen = SCREENS.get(named());
  if (whoAmI().token && permits(screen?.role ?? "viewer")) screen?.changed?.(names);
}

addEventListener("hashchange", route);
