// The recorded outages: a time line for each service, and the phases of each outage.

import { choice } from "../model/drafts.js";
import { CONTINUOUSLY, query } from "../model/queries.js";
import { loaded, options, quiet } from "../ui/elements.js";
import { html, nothing, repeat } from "../ui/html.js";
import { clock, plural } from "../ui/words.js";

export const title = "Outages";

const PERIODS = [["1", "Last hour"], ["24", "Last 24 hours"], ["168", "Last 7 days"], ["720", "Last 30 days"], ["0", "All time"]];
const MAX_SERVICES = 100;
const MAX_OUTAGES = 50;
const PHASES = { detected: "detected", fencing: "fencing started", fenced: "node confirmed down", stopped: "stopped", starting: "starting" };
const OUTCOMES = { continued: "continued as an unplanned outage", disabled: "disabled", deleted: "deleted" };
const CAUSES = {
  "no-quorum": "no quorum on", indirect: "stopped after a failure or a changed node attribute on", move: "move from", stop: "planned stop on",
  restart: "restart on", standby: "standby of", shutdown: "shutdown of", reboot: "reboot of",
};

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
const keyOf = (outage) => `outage-${outage.service}-${outage.began_ms}`;
const summary = (outage) => `${clock(outage.began_ms / 1000)}: ${outage.service} ${outage.outcome === "open" ? "has been" : "was"} down for ${
  duration(outage.duration_ms)}, ${kind(outage)}${outage.drill ? " (drill)" : ""}: ${cause(outage)}`;

/** The Content Security Policy forbids style attributes, so the style is set as a property. */
function bar(look, style, hint = nothing, onclick = nothing) {
  const text = Object.entries(style).map(([name, value]) => `${name}: ${value}`).join("; ");
  return html`<span class=${look} title=${hint} .style=${text} @click=${onclick}></span>`;
}

/** Each step with its time after the start, and a bar from the step before it. */
function steps(start, all) {
  const last = Math.max(1, ...all.map((step) => step.at - start));
  return html`<ol class="timeline">${all.map(({ at, text, bad }, index) => {
    const from = index ? all[index - 1].at - start : 0;
    const width = Math.max(1, (100 * (at - start - from)) / last);
    const style = { "margin-inline-start": `${Math.min(100 - width, (100 * from) / last)}%`, width: `${width}%` };
    return html`<li class=${bad ? "bad" : ""}><span class="time">+ ${duration(at - start)}</span><span>${text}</span>${bar("bar-of-time", style)}</li>`;
  })}</ol>`;
}

/** The loss of a node, for the overview. */
export function failoverSteps({ node, noticed, phases }) {
  const texts = {
    noticed: `last sign of life from ${node}`, decided: "the cluster detected the loss",
    fenced: `${node} was confirmed down`, started: "all its services were recovered",
  };
  return steps(noticed, phases.map(({ at, name }) => ({ at, text: texts[name] })));
}

function details(outage, index) {
  const end = outage.outcome === "recovered" ? `running on ${outage.target}` : OUTCOMES[outage.outcome] ?? "still down";
  const phases = Object.entries(outage.phases_ms).map(([name, at]) => ({ at, text: PHASES[name] ?? name }));
  return html`<details id=${keyOf(outage)} class="outage ${kind(outage)}" ?open=${index === 0}><summary>${summary(outage)}</summary>
    ${steps(outage.began_ms, [...phases, { at: outage.began_ms + outage.duration_ms, text: end, bad: outage.outcome === "open" }])}</details>`;
}

function reveal(outage) {
  const element = document.getElementById(keyOf(outage));
  element?.setAttribute("open", "");
  element?.firstElementChild.focus();
}

function track(service, { from, knownUntil, now }) {
  const share = (at) => (100 * (Math.min(now, Math.max(from, at)) - from)) / Math.max(1, now - from);
  const span = (look, start, end, ...more) =>
    bar(look, { "inset-inline-start": `min(${share(start)}%, 100% - 3px)`, width: `${share(end) - share(start)}%` }, ...more);
  return html`<div class="track" role="img" aria-label="Time line of ${service.service}">
    ${span("running", service.from_ms, knownUntil)}
    ${service.dropped_until_ms > from ? span("summed", service.from_ms, service.dropped_until_ms, "Only the sums of these outages are kept") : nothing}
    ${service.periods.map((period) => span(kind(period), period.began_ms, period.began_ms + period.duration_ms,
      period.cause === "disabled" ? "Disabled" : summary(period), () => reveal(period)))}
    ${knownUntil < now ? span("unknown", knownUntil, now, "Not recorded, for lack of quorum") : nothing}</div>`;
}

function row(service, times) {
  // Rounded down, so that a service with an outage never shows 100%.
  const percent = service.availability === undefined ? "–" : `${service.exact ? "" : "≥ "}${(Math.floor(service.availability * 1e5) / 1e3).toFixed(3)}%`;
  const totals = (sum) => (sum.count ? `${sum.count.toLocaleString()}, longest ${duration(sum.longest_ms)}` : "none");
  const state = times.knownUntil < times.now ? "unknown" : service.state;
  return html`<tr>
    <th scope="row">${service.service}${state === "running" ? nothing : html`<span class="quiet"> (${state})</span>`}</th>
    <td data-label="Available">${percent}</td><td data-label="Unplanned">${totals(service.unplanned)}</td>
    <td data-label="Planned">${totals(service.planned)}</td><td class="line">${track(service, times)}</td></tr>`;
}

function content({ recording, now_ms: now, known_until_ms: knownUntil, services }) {
  if (!recording) return html`<p>Outages are recorded once the cluster has a coordinator.</p>`;
  const gap = knownUntil < now ? html`<p class="problem">Nothing has been recorded since ${clock(knownUntil / 1000)}, for lack of quorum. The figures end there.</p>` : nothing;
  if (!services.length) return html`${gap}<p>No service has run in this period.</p>`;
  const from = services.reduce((first, service) => Math.min(first, service.from_ms), now);
  const shown = services.toSorted((a, b) => (a.availability ?? 1) - (b.availability ?? 1)).slice(0, MAX_SERVICES);
  const outages = services.flatMap((service) => service.periods).filter((period) => period.cause !== "disabled").sort((a, b) => b.began_ms - a.began_ms);
  const more = (count, what) => (count > 0 ? quiet(`${plural(count, what)} not shown; systole availability reports all.`) : nothing);
  const legend = ["running", "unplanned", "planned", "disabled", ...knownUntil < now ? ["unknown"] : []];
  return html`${gap}<div>
    <table class="availability">
      <thead><tr>${["Service", "Available", "Unplanned outages", "Planned outages"].map((name) => html`<th scope="col">${name}</th>`)}
        <th scope="col"><span class="axis"><span>${clock(from / 1000)}</span><span>now</span></span></th></tr></thead>
      <tbody>${shown.map((service) => row(service, { from, knownUntil, now }))}</tbody>
    </table>
    ${more(services.length - shown.length, "service")}
    <p class="legend">${legend.map((name) => html`<span><span class=${name}></span>${name}</span>`)}</p>
    <h2>Outages, newest first</h2>
    ${outages.length ? repeat(outages.slice(0, MAX_OUTAGES), keyOf, details) : html`<p>No outage is recorded in this period.</p>`}
    ${more(outages.length - MAX_OUTAGES, "outage")}</div>`;
}

export function view() {
  const hours = choice("period", "720");
  return html`<div class="bar"><label for="period">Period</label><select id="period" @input=${hours.oninput}>${options(PERIODS, hours.value)}</select></div>
    ${loaded(query("api/outages", { hours: hours.value }, { depends: CONTINUOUSLY }), content)}`;
}
