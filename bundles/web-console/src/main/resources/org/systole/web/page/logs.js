// The Logs screen: the cluster's audit log, and the log of the node that serves the page.

import { el } from "./dom.js";
import { load } from "./forms.js";
import { whoAmI } from "./live.js";
import { post } from "./orders.js";
import { read } from "./read.js";

export const title = "Logs";

function section(heading, fetchLines) {
  let lines = [];
  const output = el("pre", { tabindex: "0", "aria-label": heading, role: "log", "aria-live": "off" });
  const content = el("div", {});
  const filter = el("input", { type: "search", placeholder: "Filter", "aria-label": `Filter: ${heading}`, oninput: () => draw() });
  const draw = () => {
    const found = lines.filter((line) => line.toLowerCase().includes(filter.value.toLowerCase()));
    output.replaceChildren(...(found.length ? found : ["No entries."]).map((line) => el("span", {}, line)));
    output.scrollTop = output.scrollHeight;
  };
  const refresh = () => load(content, async () => {
    lines = await fetchLines();
    return [output];
  }).then(draw);
  refresh();
  return el("div", {}, el("div", { class: "bar" }, el("h2", {}, heading), filter,
    el("button", { type: "button", class: "small", onclick: refresh }, "Refresh")), content);
}

export function open(content) {
  content.append(section("Audit log", () => post("api/audit", {})), section(`Log of ${whoAmI().node}`, () => read("api/log")));
}
