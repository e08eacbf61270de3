// Keeps what the node tells, says how old it is, and finds another node when this one is gone.

import { byId } from "./dom.js";
import { setClock, span } from "./words.js";

const SILENT = 9000; // the node says something every 3 s
const HELD_BACK = 5000;
const parts = new Map();
let source;
let heard = 0; // when the node was heard last
let opened = 0; // when the stream was
let current = 0; // of when the newest data is
let session = { others: [] };
let node = "";
let looking = false;
let changed = () => {};
let stay = () => false; // whether something would be lost with the page
let elsewhere = ""; // the node that would show the page if it did not stay
let brief = false; // whether something between us and the node holds a stream back until it ends
let round = 0; // of connections; what belongs to an earlier one is over

// A page that was shown by a node that is gone brings its login along, where nobody else reads it.
let [, passage, rest] = location.hash.match(/^#passage=([^#]+)(.*)$/) ?? [];
if (passage) history.replaceState(null, "", location.pathname + location.search + rest);

async function comeAlong() {
  const shown = passage;
  passage = undefined;
  if (shown) await fetch("api/login", { method: "POST", body: new URLSearchParams({ passage: shown }) });
}

export const part = (name) => parts.get(name);
export const resource = (id) => parts.get(`resource ${id}`);
export const needsFenceDevice = () => Boolean(part("cluster")?.needsFenceDevice);
export const updates = new EventTarget(); // an event is named after the part that changed
export const whoAmI = () => session;

/** The page goes to no other node while the function says so. */
export const stayWhile = (unsaved) => { stay = unsaved; };

/** Whether the node has told us all that we may see. */
export const told = () => current > 0;

/** Asks who we are here, and listens from then on; "listener" gets the names of the parts that changed. */
export async function connect(listener = changed) {
  changed = listener;
  const mine = ++round;
  const again = (after) => setTimeout(() => mine === round && connect(), after);
  source?.close();
  let same;
  try {
    await comeAlong();
    const answer = await fetch("api/session", { signal: AbortSignal.timeout(10000) });
    const said = await answer.json();
    if (!answer.ok) throw new Error(said.error);
    same = brief && said.token === session.token;
    session = said;
    elsewhere = "";
    node = session.node;
  } catch {
    heard ||= Date.now() - SILENT - 1;
    again(2000);
    return;
  }
  if (mine !== round) return;
  const known = [...parts.keys()];
  source = new EventSource(brief ? "api/live?brief=yes" : "api/live");
  opened = Date.now();
  setTimeout(() => {
    if (mine !== round || brief || heard >= opened) return;
    brief = true;
    connect();
  }, HELD_BACK);
  let first = true;
  source.addEventListener("change", (event) => {
    const news = hear(event);
    const gone = first ? known.filter((name) => !(name in news.parts)) : news.gone;
    first = false;
    gone.forEach((name) => parts.delete(name));
    Object.entries(news.parts).forEach(([name, value]) => parts.set(name, value));
    changed(new Set([...gone, ...Object.keys(news.parts)]));
    Object.keys(news.parts).forEach((name) => updates.dispatchEvent(new Event(name)));
  });
  source.addEventListener("tick", hear);
  source.addEventListener("error", () => {
    // The node ended the stream: our rights changed, or it restarts. Whatever it was, begin anew.
    source.close();
    again(1000);
  });
  if (!same) changed(new Set(["session"]));
}

function hear(event) {
  const news = JSON.parse(event.data);
  heard = Date.now();
  if (news.age >= 0) current = heard - news.age;
  setClock(news.now);
  return news;
}

/** Every second: is what we show still true? */
export function watch() {
  const now = Date.now();
  const silent = heard > 0 && now - heard > SILENT;
  const old = current > 0 && now - current > SILENT;
  const fault = silent ? `${node || "The node"} is not responding.` : old ? `${node} cannot read the cluster state.` : "";
  document.body.classList.toggle("old", fault !== "");
  byId("stale").hidden = fault === "";
  // Read out once, and not every second with the age.
  if (byId("fault").textContent !== fault) byId("fault").textContent = fault;
  const since = current ? `The data shown is ${span((now - current) / 1000)} old. ` : "";
  byId("age").textContent = since + (elsewhere ? `${elsewhere} is available. You have unsaved edits: copy them, then open that address.`
    : session.others.length > 1 ? "Looking for another node…" : "Retrying…");
  if (silent) findAnother();
}

const answers = async (url) => {
  await fetch(`${url}/alive`, { mode: "no-cors", cache: "no-store", signal: AbortSignal.timeout(3000) });
  return url;
};

/** The first other node that answers gets the page, unless ours does: then it was the browser that slept. */
async function findAnother() {
  if (looking) return;
  looking = true;
  try {
    const here = await answers(location.origin).catch(() => "");
    if (here) {
      // A stream that was just opened has its time.
      if (Date.now() - opened > SILENT) connect();
    } else {
      const found = await Promise.any(session.others.filter((url) => url !== location.origin).map(answers));
      const login = session.passage ? `#passage=${session.passage}` : "";
      if (stay()) elsewhere = found;
      else location.replace(`${found}/?from=${encodeURIComponent(node)}${login}${location.hash}`);
    }
  } catch {
    // Nobody answers; the next try may find somebody.
  }
  setTimeout(() => { looking = false; }, 3000);
}

/** Where we come from, if another node went away. */
export const cameFrom = () => new URLSearchParams(location.search).get("from");
