// The recorded outages: a time line for each service, and the phases of each outage.

import { el, fill } from "./dom.js";
import { read } from "./read.js";
import { clock, plural } from "./words.js";

export const title = "Outages";

const PERIODS = [["1", "Last hour"], ["24", "Last 24 hours"], ["168", "Last 7 days"], ["720", "Last 30 days"], ["0", "All time"]];
const MAX_SERVICES = 100;
const MAX_OUTAGES = 50;
const REFRESH_MILLIS = 5000;
const PHASES = { detected: "detected", fencing: "fencing started", fenced: "node confirmed down", stopped: "stopped", starting: "starting" };
const OUTCOMES = { continued: "continued as an unplanned outage", disabled: "disabled", deleted: "deleted" };
const CAUSES = {
  "no-quorum": "no quorum on", indirect: "stopped after a failure or a changed node attribute on", move: "move from",
  restart: "restart on", standby: "standby of", shutdown: "shutdown of", reboot: "reboot of",
};
let box;
let hours = "720";
let timer = 0;
let loading = false;
const unfolded = new Map();

function duration(millis) {
  const seconds = Math.floor(millis / 1000);
  if (seconds < 120) return `${(millis / 1000).toFixed(millis < 1000 ? 2 : 1)} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  if (seconds < 86400) return `${Math.floor(seconds / 3600)} h ${Math.floor((seconds % 3600) / 60)} min`;
  return `${Math.floor(seconds / 86400)} d ${Math.floor((seconds % 86400) / 3600)} h`;
}

function cause(outage) {
  if (outage.cause === "enabled") return "start after it was enabled";
  return outage.detail || `${CAUSES[outage.cause] ?? outage.cause} ${outage.node || "its node"}`;
}

const kind = (period) => (period.cause === "disabled" ? "disabled" : period.planned ? "planned" : "unplanned");
const keyOf = (outage) => `${outage.service} ${outage.began_ms}`;
const summary = (outage) => `${clock(outage.began_ms / 1000)}: ${outage.service} ${outage.outcome === "open" ? "has been" : "was"} down for ${
  duration(outage.duration_ms)}, ${kind(outage)}${outage.drill ? " (drill)" : ""}: ${cause(outage)}`;

/** Each step with its time after the start, and a bar from the step before it. */
function steps(start, all) {
  const last = Math.max(1, ...all.map((step) => step.at - start));
  return el("ol", { class: "timeline" }, all.map((step, i) => {
    const from = i ? all[i - 1].at - start : 0;
    const bar = el("span", { class: "bar-of-time" });
    const width = Math.max(1, (100 * (step.at - start - from)) / last);
    bar.style.marginInlineStart = `${Math.min(100 - width, (100 * from) / last)}%`;
    bar.style.width = `${width}%`;
    return el("li", { class: step.bad ? "bad" : "" }, el("span", { class: "time" }, `+ ${duration(step.at - start)}`), el("span", {}, step.text), bar);
  }));
}

/** The loss of a node, for the overview. */
export function failover(told) {
  const texts = {
    noticed: `last sign of life from ${told.node}`, decided: "the cluster detected the loss",
    fenced: `${told.node} was confirmed down`, started: "all its services were recovered",
  };
  return steps(told.noticed, told.phases.map((phase) => ({ at: phase.at, text: texts[phase.name] })));
}

function details(outage, newest) {
  const end = outage.outcome === "recovered" ? `running on ${outage.target}` : OUTCOMES[outage.outcome] ?? "still down";
  const phases = Object.entries(outage.phases_ms).map(([name, at]) => ({ at, text: PHASES[name] ?? name }));
  const key = keyOf(outage);
  const heading = el("summary", { "data-key": key, onclick: () => unfolded.set(key, !heading.parentElement.open) }, summary(outage));
  return el("details", { class: `outage ${kind(outage)}`, open: unfolded.get(key) ?? newest }, heading,
    steps(outage.began_ms, [...phases, { at: outage.began_ms + outage.duration_ms, text: end, bad: outage.outcome === "open" }]));
}

function reveal(outage) {
  const heading = [...box.querySelectorAll("summary")].find((one) => one.dataset.key === keyOf(outage));
  if (!heading) return;
  unfolded.set(keyOf(outage), true);
  heading.parentElement.open = true;
  heading.focus();
}

function track(service, from, now) {
  const share = (at) => (100 * (Math.min(now, Math.max(from, at)) - from)) / Math.max(1, now - from);
  const span = (name, start, end, attributes) => {
    const element = el("span", { class: name, ...attributes });
    element.style.insetInlineStart = `min(${share(start)}%, 100% - 3px)`;
    element.style.width = `${share(end) - share(start)}%`;
    return element;
  };
  return el("div", { class: "track", role: "img", "aria-label": `Time line of ${service.service}` },
    span("running", service.from_ms, now),
    service.dropped_until_ms > from ? span("summed", service.from_ms, service.dropped_until_ms, { title: "Only the sums of these outages are kept" }) : "",
    service.periods.map((period) => span(kind(period), period.began_ms, period.began_ms + period.duration_ms,
      period.cause === "disabled" ? { title: "Disabled" } : { title: summary(period), onclick: () => reveal(period) })));
}

function row(service, from, now) {
  // Rounded down, so that a service with an outage never shows 100%.
  const percent = service.availability === undefined ? "–" : `${service.exact ? "" : "≥ "}${(Math.floor(service.availability * 1e5) / 1e3).toFixed(3)}%`;
  const totals = (sum) => (sum.count ? `${sum.count.toLocaleString()}, longest ${duration(sum.longest_ms)}` : "none");
  return el("tr", {},
    el("th", { scope: "row" }, service.service, service.state === "running" ? "" : el("span", { class: "quiet" }, ` (${service.state})`)),
    el("td", { "data-label": "Available" }, percent), el("td", { "data-label": "Unplanned" }, totals(service.unplanned)),
    el("td", { "data-label": "Planned" }, totals(service.planned)), el("td", { class: "line" }, track(service, from, now)));
}

function content({ recording, now_ms: now, services }) {
  if (!recording) return [el("p", {}, "Outages are recorded once the cluster has a coordinator.")];
  if (!services.length) return [el("p", {}, "No service has run yet.")];
  const from = services.reduce((first, service) => Math.min(first, service.from_ms), now);
  const shown = services.toSorted((a, b) => (a.availability ?? 1) - (b.availability ?? 1)).slice(0, MAX_SERVICES);
  const outages = services.flatMap((service) => service.periods).filter((period) => period.cause !== "disabled").sort((a, b) => b.began_ms - a.began_ms);
  const more = (count, what) => (count > 0 ? el("p", { class: "quiet" }, `${plural(count, what)} not shown; systole availability reports all.`) : "");
  const head = (text) => el("th", { scope: "col" }, text);
  return [
    el("table", { class: "availability" },
      el("thead", {}, el("tr", {}, ["Service", "Available", "Unplanned outages", "Planned outages"].map(head),
        head(el("span", { class: "axis" }, el("span", {}, clock(from / 1000)), el("span", {}, "now"))))),
      el("tbody", {}, shown.map((service) => row(service, from, now)))),
    more(services.length - shown.length, "service"),
    el("p", { class: "legend" }, ["running", "unplanned", "planned", "disabled"].map((name) => el("span", {}, el("span", { class: name }), name))),
    el("h2", {}, "Outages, newest first"),
    ...(outages.length ? outages.slice(0, MAX_OUTAGES).map((outage, i) => details(outage, i === 0)) : [el("p", {}, "There was no outage in this period.")]),
    more(outages.length - MAX_OUTAGES, "outage")];
}

export function open(screen) {
  const select = el("select", { onchange: () => { hours = select.value; draw(); } },
    PERIODS.map(([value, text]) => el("option", { value, selected: value === hours }, text)));
  box = el("div", {});
  screen.append(el("label", { class: "period" }, "Period ", select), box);
  draw();
}

async function draw() {
  const here = box;
  const period = hours;
  clearTimeout(timer);
  if (!here.isConnected) return;
  loading = true;
  try {
    const answer = await read(`api/outages?hours=${period}`);
    if (period === hours) fill(here, content(answer));
  } catch (refusal) {
    here.replaceChildren(el("p", { class: "problem" }, refusal.message));
  }
  loading = false;
  clearTimeout(timer);
  timer = setTimeout(draw, REFRESH_MILLIS);
}

export function changed(names) {
  if (box && !loading && [...names].some((name) => name === "nodes" || name.startsWith("resource "))) draw();
}
