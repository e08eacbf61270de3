// Puts the page together: is it fine, and if not, what do I do?

import { drawNodes, service } from "./details.js";
import { byId, command, el, fill } from "./dom.js";
import { drawEvents } from "./events.js";
import { cameFrom, connect, part, told, watch, whoAmI } from "./live.js";
import * as matrix from "./matrix.js";
import { button, logIn, logOut, report, testMessage } from "./orders.js";
import { updateRestrictions } from "./roles.js";
import * as screens from "./screens.js";
import { ago, plural } from "./words.js";

const PROBLEMS = 8;
const STEPS = 9;
let allProblems = false;

function tolerance(cluster, nodes) {
  if (!cluster.quorate) return "no nodes";
  return cluster.needsFenceDevice ? "no nodes without fencing" : plural(cluster.tolerated, cluster.voters < nodes ? "more voter" : "more node");
}

function verdict() {
  const cluster = part("cluster");
  const box = byId("verdict");
  if (!cluster) {
    const closed = told() && !whoAmI().token;
    box.className = closed ? "waiting closed" : "waiting";
    if (closed) byId("headline").textContent = "Log in to see this cluster.";
    return;
  }
  const problems = part("problems") ?? [];
  const grave = problems.filter((p) => p.critical).length;
  const fresh = cluster.needsFenceDevice && part("resources").length === 0 && cluster.online === part("nodes").length && !grave;
  const words = !cluster.quorate ? "No quorum" : fresh ? "Not set up yet" : problems.length === 0 ? "Healthy"
    : `Degraded (${plural(problems.length, "problem")}${grave ? `, ${grave} critical` : ""})`;
  const look = !cluster.quorate || grave ? "bad" : problems.length || fresh ? "warn" : "good";
  if (byId("headline").textContent !== words) byId("headline").textContent = words;
  box.className = look;
  document.title = `${problems.length === 0 && cluster.quorate ? "" : `(${problems.length}) `}${cluster.name || "Systole"}: ${words}`;
  byId("cluster").textContent = cluster.name || "Systole";
  const nodes = part("nodes").length;
  const fact = (name, value) => el("div", {}, el("dt", {}, name), el("dd", {}, value));
  const change = part("change");
  fill(byId("facts"),
    fact("Nodes online", `${cluster.online} of ${nodes}`),
    fact("Quorum", cluster.quorate ? `yes, needs ${cluster.needed}` : `no, needs ${cluster.needed}`),
    fact("Can lose", tolerance(cluster, nodes)),
    fact("Coordinator", cluster.coordinator || "none"),
    change?.by ? fact("Last change by", change.by.replace(/^(\S+) (?!node$)(.+)/, "$1, with $2")) : "");
}

/** A sentence begins with a capital, unless it begins with a name. */
function begin({ sentence, object }) {
  return object && sentence.startsWith(object) ? sentence : sentence[0].toUpperCase() + sentence.slice(1);
}

function problems() {
  const found = part("problems") ?? [];
  const shown = allProblems ? found : found.slice(0, PROBLEMS);
  const cards = shown.map((p) => el("article", { class: p.critical ? "critical" : "" },
    el("h2", {}, begin(p)),
    p.advice ? el("p", {}, p.advice) : "",
    p.remedies.map((r) => el("div", { class: "remedy" }, button(r), command(r.command)))));
  const more = found.length > shown.length
    && el("button", { type: "button", onclick: () => { allProblems = true; problems(); } }, `Show all ${found.length}`);
  const failures = part("failures") ?? [];
  const said = failures.length > 0 && el("details", {},
    el("summary", {}, plural(failures.length, "failed operation")), el("ul", {}, failures.slice(0, 50).map((f) => el("li", { class: "words" }, f))));
  const acknowledged = part("acknowledged") ?? [];
  const accepted = acknowledged.length > 0 && el("details", {},
    el("summary", {}, plural(acknowledged.length, "acknowledged problem")), el("ul", {}, acknowledged.slice(0, 50).map((p) => el("li", {}, p.sentence))));
  fill(byId("problems"), cards, more || "", accepted || "", said || "");
  byId("problems").hidden = found.length + acknowledged.length + failures.length === 0;
}

function doing() {
  const steps = part("doing") ?? [];
  byId("doing").hidden = steps.length === 0;
  fill(byId("doing").querySelector("ol"), steps.slice(0, STEPS).map((s) => el("li", {}, s)));
  fill(byId("doing").querySelector("p"), steps.length > STEPS ? `and ${plural(steps.length - STEPS, "more step")}` : "");
}

function changed(names) {
  const any = (...wanted) => [...names].some((name) => wanted.some((w) => name.startsWith(w)));
  const shown = Boolean(part("cluster"));
  for (const id of ["services", "nodes"]) byId(id).hidden = !shown;
  if (!shown || any("cluster", "nodes", "problems", "change", "session", "resources")) verdict();
  if (any("problems", "acknowledged", "failures")) problems();
  if (any("doing")) doing();
  if (any("nodes", "resource", "cluster")) matrix.draw();
  if (any("nodes", "cluster")) drawNodes();
  if (any("session")) who();
  drawEvents(names);
  screens.changed(names);
}

function who() {
  const { node, token, user, role } = whoAmI();
  updateRestrictions();
  const login = byId("login");
  login.hidden = false;
  login.textContent = token ? "Log out" : "Log in";
  const from = cameFrom();
  byId("seen").textContent = `${token ? `${user} (${role}) · ` : ""}Connected to ${node}${from && from !== node ? `; ${from} stopped responding` : ""}`;
}

byId("login").addEventListener("click", () => (whoAmI().token ? logOut() : logIn()));
for (const [id, deed] of [["test-message", testMessage], ["report", report]]) {
  byId(id).addEventListener("click", () => (whoAmI().token ? deed() : logIn(deed)));
}
byId("filter").addEventListener("input", matrix.draw);
matrix.onDetails(service);
setInterval(watch, 1000);
setInterval(() => document.querySelectorAll("time[data-at]").forEach((t) => { t.textContent = ago(Number(t.dataset.at)); }), 5000);

let linked = ""; // the service that the address names, until it is shown
function follow() {
  if (linked && part("cluster")) {
    const id = linked;
    linked = "";
    service(id);
  }
}
function readAddress() {
  linked = location.hash.startsWith("#service/") ? decodeURIComponent(location.hash.slice("#service/".length)) : "";
  follow();
}
addEventListener("hashchange", readAddress);
readAddress();
connect((names) => {
  changed(names);
  follow();
});
