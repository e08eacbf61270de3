// The session, and the parts of the cluster's state that the node streams.

import { redraw } from "./redraw.js";

const HELD_BACK = 5000;
const parts = new Map();
let source;
let brief = false; // whether a proxy holds a stream back until it ends
let round = 0; // of connections; what belongs to an earlier one is over

/** Who is logged in at which node. Without a login, `user`, `role` and `token` are empty. */
export const session = { node: "", user: "", role: "", token: "", passage: "", others: [] };

/** Dispatches "user" when another user, or nobody, is logged in, and "role" when the user's role has changed. */
export const sessionEvents = new EventTarget();

/**
 * `changes` counts the messages that report a change, and `messages` all. `heard` is when the node was last heard, `current`
 * when it last read its state, and `ahead` how far its clock is ahead of the browser's, in milliseconds.
 */
export const stream = { changes: 0, messages: 0, opened: 0, heard: 0, current: 0, ahead: 0 };

export const part = (name) => parts.get(name);
export const resource = (id) => parts.get(`resource ${id}`);
export const nodes = () => part("nodes") ?? [];

/** The ids of the resources that are in no group or clone. */
export const services = () => part("resources") ?? [];

/** The version of the configuration, without the part that counts changes of the status. */
export const configurationVersion = () => part("change")?.version.split(".").slice(0, 2).join(".");

// A page that comes from a failed node brings its login in the fragment, which no server sees.
let [, passage, rest] = location.hash.match(/^#passage=([^#]+)(.*)$/) ?? [];
if (passage) history.replaceState(null, "", location.pathname + location.search + rest);

async function readSession() {
  const brought = passage;
  passage = undefined;
  if (brought) await fetch("api/login", { method: "POST", body: new URLSearchParams({ passage: brought }) });
  const response = await fetch("api/session", { signal: AbortSignal.timeout(10000) });
  if (!response.ok) throw new Error(response.statusText);
  return response.json();
}

function adopt(current) {
  const event = ["user", "role"].find((name) => current[name] !== session[name]);
  Object.assign(session, current);
  if (event === "user") {
    parts.clear();
    stream.current = 0;
  }
  if (event) sessionEvents.dispatchEvent(new Event(event));
  redraw();
}

/** Reads the session, and listens from then on. */
export async function connect() {
  const mine = ++round;
  const again = (after) => setTimeout(() => mine === round && connect(), after);
  source?.close();
  const current = await readSession().catch(() => undefined);
  if (mine !== round) return;
  if (!current) {
    stream.heard ||= 1;
    again(2000);
    return;
  }
  adopt(current);
  source = new EventSource(brief ? "api/live?brief=yes" : "api/live");
  stream.opened = Date.now();
  setTimeout(() => {
    if (mine !== round || brief || stream.heard >= stream.opened) return;
    brief = true;
    connect();
  }, HELD_BACK);
  let first = true;
  source.addEventListener("change", (event) => {
    const news = hear(event);
    if (first) parts.clear();
    first = false;
    news.gone.forEach((name) => parts.delete(name));
    Object.entries(news.parts).forEach(([name, value]) => parts.set(name, value));
    stream.changes++;
  });
  source.addEventListener("tick", hear);
  // The node has ended the stream, because the user's rights have changed or it restarts.
  source.addEventListener("error", () => {
    source.close();
    again(1000);
  });
}

function hear(event) {
  const news = JSON.parse(event.data);
  stream.messages++;
  stream.heard = Date.now();
  if (news.age >= 0) stream.current = stream.heard - news.age;
  stream.ahead = news.now - stream.heard;
  redraw();
  return news;
}
