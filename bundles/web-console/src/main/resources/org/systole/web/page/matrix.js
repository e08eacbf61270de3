// Services by nodes: what runs where, since when, why there, and where it would go.

import { byId, el, fill } from "./dom.js";
import { needsFenceDevice, part, resource } from "./live.js";
import { ago, because, clock, plural, presence, state } from "./words.js";

const WIDE = 9; // with more nodes there is no column for each
const ROWS = 150; // more than anybody reads at once
const FOLDED_ROWS = 8; // keeps the nodes of a large cluster in sight
const open = new Set();
const rows = new Map(); // what was drawn, with what it was drawn from
let all = false;
let details = () => {};

export const onDetails = (listener) => { details = listener; };

const since = (at) => (at ? el("time", { "data-at": at, title: `since ${clock(at)}` }, ago(at)) : "");
const chip = (text, look) => el("span", { class: `chip ${look}` }, text);

function cell(service, node, next) {
  const place = service.places[node.name];
  if (place) {
    const look = place.failed || place.unclean || place.unreachable ? "bad" : place.role.endsWith("ing") || place.active < place.all ? "busy" : "good";
    return el("td", { class: "place", "data-node": node.name }, chip(presence(place), look), since(place.since));
  }
  return next.includes(node.name)
    ? el("td", { class: "place", "data-node": node.name }, el("span", { class: "chip next", title: "Failover target if the current node is lost" }, "next"))
    : el("td", { class: "place" });
}

function where(service) {
  const names = Object.keys(service.places);
  const shown = names.slice(0, 4).join(", ") + (names.length > 4 ? ` and ${names.length - 4} more` : "");
  return el("td", { class: "place" }, shown || "none", names.length === 1 ? since(service.places[names[0]].since) : "");
}

function ifLost(service) {
  if (Object.keys(service.places).length !== 1 || service.kind === "clone") return "";
  if (!service.next) return service.parent ? "" : "…";
  return service.next.length ? service.next.join(", ") : el("strong", { class: "nowhere" }, "none");
}

function row(service, nodes, depth) {
  const [word, look] = state(service);
  const next = service.next ?? [];
  const toggle = service.members.length && el("button", {
    type: "button", class: "fold", "aria-expanded": String(open.has(service.id)), "data-key": `fold ${service.id}`,
    "aria-label": `Members of ${service.id}`,
    onclick: () => { open.has(service.id) ? open.delete(service.id) : open.add(service.id); draw(); },
  }, "›");
  const name = el("button", { type: "button", class: "link name", "data-key": `name ${service.id}`, onclick: () => details(service.id) }, service.id);
  return el("tr", { class: `depth${depth}` },
    el("th", { scope: "row" }, toggle || el("span", { class: "fold" }), name),
    el("td", { class: "state" }, chip(word, look)),
    nodes.length <= WIDE ? nodes.map((node) => cell(service, node, next)) : where(service),
    el("td", { class: "why", "data-label": "Placement reason" }, service.why ? because(service) : ""),
    el("td", { class: "lost", "data-label": "Failover target" }, ifLost(service)));
}

/** A row is drawn again only if what it shows has changed. */
function cached(service, nodes, depth) {
  const drawn = rows.get(service.id);
  if (drawn && drawn.service === service && drawn.nodes === nodes && drawn.open === open.has(service.id)) {
    return drawn.row;
  }
  const fresh = { service, nodes, open: open.has(service.id), row: row(service, nodes, depth) };
  rows.set(service.id, fresh);
  return fresh.row;
}

function matches(service, words) {
  const text = `${service.id} ${service.members.join(" ")} ${Object.keys(service.places).join(" ")} ${state(service)[0]}`.toLowerCase();
  return words.every((word) => text.includes(word));
}

function unfolded(id, nodes, depth) {
  const service = resource(id);
  if (!service) return [];
  const members = open.has(id) ? service.members.flatMap((member) => unfolded(member, nodes, depth + 1)) : [];
  return [cached(service, nodes, depth), ...members];
}

const rank = (service) => ["bad", "busy", "off", "good"].indexOf(state(service)[1]);

const firstStep = () => (needsFenceDevice()
  ? ["Before it runs services, the cluster must be able to switch a failed node off. ", el("a", { href: "#create" }, "Add a fence device")]
  : ["No services are configured. ", el("a", { href: "#create" }, "Create one")]);

/** The whole table; with many services those in trouble come first. */
export function draw() {
  const nodes = part("nodes") ?? [];
  const ids = part("resources") ?? [];
  const words = byId("filter").value.toLowerCase().split(/\s+/).filter(Boolean);
  let found = ids.map(resource).filter((service) => service && matches(service, words));
  const limit = part("cluster")?.healthy ? FOLDED_ROWS : ROWS;
  if (found.length > limit) found = found.map((s) => [rank(s), s]).sort((a, b) => a[0] - b[0]).map(([, s]) => s);
  const shown = all ? found : found.slice(0, limit);
  const head = el("tr", {},
    el("th", { scope: "col" }, "Service"), el("th", { scope: "col" }, "State"),
    nodes.length <= WIDE
      ? nodes.map((n) => el("th", { scope: "col", class: n.online ? "" : "gone" }, n.name))
      : el("th", { scope: "col" }, "Nodes"),
    el("th", { scope: "col" }, "Placement reason"), el("th", { scope: "col" }, "Failover target"));
  const table = el("table", {},
    el("caption", {}, "Which service runs on which node"), el("thead", {}, head),
    el("tbody", {}, shown.flatMap((service) => unfolded(service.id, nodes, 0))));
  const more = found.length > shown.length
    && el("button", { type: "button", onclick: () => { all = true; draw(); } }, `Show all ${plural(found.length, "service")}`);
  const none = found.length === 0
    && el("p", { class: "quiet" }, ids.length ? "No matching services." : firstStep());
  fill(byId("matrix"), found.length ? el("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": "Services by node" }, table) : "", more || "", none || "");
}
