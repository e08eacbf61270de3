// Says things as people do.

import { stream } from "../model/live.js";

/** 75 seconds are "1 min 15 s". */
export function span(seconds) {
  const s = Math.max(0, Math.round(seconds));
  if (s < 60) return `${s} s`;
  if (s < 3600) return s < 600 ? `${Math.floor(s / 60)} min ${s % 60} s` : `${Math.floor(s / 60)} min`;
  if (s < 86400) return `${Math.floor(s / 3600)} h ${Math.floor((s % 3600) / 60)} min`;
  return `${Math.floor(s / 86400)} d ${Math.floor((s % 86400) / 3600)} h`;
}

/** How long ago, for a time of the node in seconds since the epoch. */
export const ago = (at) => span((Date.now() + stream.ahead) / 1000 - at);

export const clock = (at) => new Date(at * 1000).toLocaleString(undefined,
  { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23" });

/** Who made a change. The program is named only if it is not Systole's own. */
export const author = (user, client) => (client && !["systole", "node"].includes(client) ? `${user}, with ${client}` : user);

export const plural = (count, one, many = `${one}s`) => `${count.toLocaleString()} ${count === 1 ? one : many}`;

/** Why a service is where it is. */
export function because(service) {
  const { why } = service;
  const score = why.score ? ` (${why.score.replace("INFINITY", "always")})` : "";
  switch (why.rule) {
    case "LOCATION": return `${why.object || "a constraint"} prefers this node${score}`;
    case "STICKINESS": return "stickiness: already running here";
    case "COLOCATION": // that its members are together says nothing of where
      return service.members.includes(why.object) || service.id === why.object ? "no node preference" : `colocation (${why.object})`;
    default: return why.sentence;
  }
}

/** The state of a service in a word, and how it looks. */
export function state(resource) {
  const places = Object.values(resource.places);
  if (places.some((p) => p.failed)) return ["failed", "bad"];
  if (places.some((p) => p.unclean)) return ["on a lost node", "bad"];
  if (places.some((p) => p.unreachable)) return ["unreachable", "bad"];
  const moving = places.find((p) => p.role.endsWith("ing"));
  if (moving) return [moving.role.toLowerCase(), "busy"];
  if (places.length === 0) {
    return resource.disabled ? ["stopped (disabled)", "off"] : [resource.note ? `stopped: ${resource.note}` : "stopped", "bad"];
  }
  if (!resource.running) return resource.disabled ? ["stopping", "busy"] : ["partially running", "bad"];
  return resource.managed ? ["running", "good"] : ["running (unmanaged)", "off"];
}

/** What a service is on one node, in a word. */
export function presence(place) {
  if (place.failed) return "failed";
  if (place.unclean) return "unknown";
  if (place.unreachable) return "unreachable";
  if (place.role === "Started" || place.active < place.all) {
    return place.active < place.all ? `${place.active} of ${place.all} running` : "running";
  }
  return place.role.toLowerCase();
}
