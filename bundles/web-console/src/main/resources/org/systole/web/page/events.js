// What happened, newest first; for administrators, as events hold the words of devices and people.

import { byId, el, fill } from "./dom.js";
import { part, whoAmI } from "./live.js";
import { failover } from "./outages.js";
import { read } from "./read.js";

const SHOWN = 100;
const KEPT = 1000; // as many as the node remembers
let events = [];
let asked = 0;

function look(type) {
  if (/lost|failed/.test(type)) return "bad";
  return /started|online|regained|confirmed/.test(type) ? "good" : "off";
}

async function drawFailover() {
  const told = await read("api/failover");
  byId("failover").hidden = !told.node;
  if (told.node) byId("failover").querySelector("div").replaceChildren(failover(told));
}

function draw() {
  const words = byId("sift").value.toLowerCase().split(/\s+/).filter(Boolean);
  const found = events.filter((e) => words.every((w) => `${e.type} ${e.object} ${e.message}`.toLowerCase().includes(w)));
  const rows = found.slice(-SHOWN).reverse().map((e) => el("li", { class: look(e.type) },
    el("time", { title: new Date(e.at).toLocaleString() }, new Date(e.at).toLocaleTimeString(undefined, { hourCycle: "h23" })), el("span", {}, e.message)));
  fill(byId("events").querySelector(".events"), rows.length ? rows : el("li", { class: "quiet" }, events.length ? "No matching events." : "No events."));
}

/** Asks for them when something has changed, at most every other second. */
export async function drawEvents(names) {
  if (names.has("session")) events = []; // each node adds events of its own
  byId("events").hidden = !whoAmI().token || !part("cluster");
  if (byId("events").hidden || names.size === 0 || asked) return;
  asked = setTimeout(async () => {
    asked = 0;
    try {
      const last = events.at(-1)?.id ?? 0;
      const news = await read(`api/events?since=${last}`);
      events = [...events.filter((e) => e.id <= last), ...news].slice(-KEPT);
      draw();
      await drawFailover();
    } catch {
      // The page says already that the node does not answer.
    }
  }, 1500);
}

byId("sift").addEventListener("input", () => {
  byId("export").href = `api/events.csv?find=${encodeURIComponent(byId("sift").value)}`;
  draw();
});
