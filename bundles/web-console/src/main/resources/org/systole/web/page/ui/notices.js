// Says on every screen and in every dialog when the page does not show the present.

import { runningActions } from "../model/actions.js";
import { addressElsewhere, failover, isSilent, isStuck } from "../model/failover.js";
import { nodes, part, session, stream } from "../model/live.js";
import { html, nothing } from "./html.js";
import { span } from "./words.js";

const lacksQuorum = () => part("cluster")?.quorate === false && !part("cluster").electing;

export const isOutdated = () => isSilent() || isStuck() || lacksQuorum();

function nextStep() {
  if (!isSilent() || !failover.available) return session.others.length > 1 ? "Looking for another node…" : "Retrying…";
  return html`Your input would be lost on another node. Copy it, and then
    <a href=${addressElsewhere(runningActions().length > 0)}>continue on ${new URL(failover.available).host}</a>.`;
}

/** Only the fault is read out, and not the age with every second. */
export function notices() {
  if (isSilent() || isStuck()) {
    return html`<div class="notice">
      <span role="alert">${isSilent() ? `${session.node || "The node"} is not responding.` : `${session.node} cannot read the cluster state.`}</span>
      ${stream.current ? `The data shown is ${span((Date.now() - stream.current) / 1000)} old.` : ""} ${nextStep()}</div>`;
  }
  return lacksQuorum() ? html`<div class="notice" role="alert">${session.node} has no quorum. It shows what it knew last, which may
    no longer be true, and it records nothing.</div>` : nothing;
}

/** Who is logged in where. */
export function connection() {
  const isDown = nodes().some(({ name, online }) => name === failover.from && !online);
  const user = session.token ? `${session.user} (${session.role}) · ` : "";
  return session.node ? `${user}Connected to ${session.node}${isDown ? `; ${failover.from} stopped responding` : ""}` : "";
}
