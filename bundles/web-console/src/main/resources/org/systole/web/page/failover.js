// The last failovers as timelines: what happened to the node, and when each service was back.

import { el } from "./dom.js";
import { read } from "./read.js";
import { clock } from "./words.js";

export const title = "Failovers";

const NAMES = { noticed: "stopped responding", decided: "the cluster planned the recovery", fenced: "was confirmed down", started: "all its services were recovered" };
let box;

const seconds = (millis) => `+ ${(millis / 1000).toFixed(1)} s`;

/** Each step with the time since the loss, and a bar from the step before it. */
export function timeline(told, withServices) {
  const after = (at) => Math.max(0, at - told.noticed);
  const steps = told.phases.map((phase, i) => ({
    text: phase.name === "noticed" || phase.name === "fenced" ? `${told.node} ${NAMES[phase.name]}` : NAMES[phase.name],
    from: i ? after(told.phases[i - 1].at) : 0, to: after(phase.at),
  }));
  const off = Math.max(0, ...told.phases.filter((p) => p.name !== "started").map((p) => after(p.at)));
  const services = withServices ? told.services.map((s) => ({ text: s.at ? `${s.id} recovered` : `${s.id} is not running`, from: off, to: s.at ? after(s.at) : undefined })) : [];
  const last = Math.max(100, ...[...steps, ...services].map((s) => s.to ?? 0));
  const row = (step) => {
    const bar = el("span", { class: "bar-of-time" });
    bar.style.marginInlineStart = `${(100 * Math.min(step.from, step.to ?? last)) / last}%`;
    bar.style.width = `${Math.max(1, (100 * ((step.to ?? last) - step.from)) / last)}%`;
    return el("li", { class: step.to === undefined ? "bad" : "" }, el("span", { class: "time" }, step.to === undefined ? "" : seconds(step.to)), el("span", {}, step.text), bar);
  };
  return [el("ol", { class: "timeline" }, steps.map(row)),
    ...(services.length ? [el("h2", {}, "Recovery by service"), el("ol", { class: "timeline services" }, services.map(row))] : [])];
}

export function open(content) {
  box = content;
  draw();
}

async function draw() {
  const here = box;
  try {
    const [last, ...earlier] = await read("api/failovers");
    const heading = (failover) => `${failover.node} was lost on ${clock(failover.noticed / 1000)}.`;
    const unfolded = [...here.querySelectorAll("details[open] summary")].map((summary) => summary.textContent);
    const folded = (failover) => el("details", { open: unfolded.includes(heading(failover)) }, el("summary", {}, heading(failover)), timeline(failover, true));
    here.replaceChildren(...(last
      ? [el("p", {}, heading(last)), ...timeline(last, true), earlier.length ? el("h2", {}, "Earlier failovers") : "", ...earlier.map(folded)]
      : [el("p", {}, "This node has seen no failover since it started.")]));
  } catch (refusal) {
    here.replaceChildren(el("p", { class: "problem" }, refusal.message));
  }
}

export function changed(names) {
  const any = [...names].some((name) => name === "nodes" || name.startsWith("resource "));
  if (any && box?.isConnected) draw();
}
