// Notices that the serving node is silent, and moves the page to another node.

import { connect, session, stream } from "./live.js";
import { redraw } from "./redraw.js";

const SILENT = 9000; // the node sends a message every 3 s
const query = new URLSearchParams(location.search);
let looking = false;

/** `from` served the page before, and `interrupted` tells that it was running an action. `available` can serve it now. */
export const failover = { from: query.get("from"), interrupted: query.has("interrupted"), available: "" };
if (failover.from) history.replaceState(null, "", location.pathname + location.hash);

export const isSilent = () => stream.heard > 0 && Date.now() - stream.heard > SILENT;
export const isStuck = () => stream.current > 0 && Date.now() - stream.current > SILENT;

async function responding(url) {
  await fetch(`${url}/alive`, { mode: "no-cors", cache: "no-store", signal: AbortSignal.timeout(3000) });
  return url;
}

/** The address of this page on the node that is available. */
export function addressElsewhere(interrupted) {
  const values = new URLSearchParams({ from: session.node, ...(interrupted && { interrupted: "yes" }) });
  return `${failover.available}/?${values}${session.passage ? `#passage=${session.passage}` : ""}${location.hash}`;
}

/** If the page's own node responds, it was the browser that slept. */
async function findAnother({ mustStay, isBusy }) {
  if (await responding(location.origin).catch(() => "")) {
    failover.available = "";
    if (Date.now() - stream.opened > SILENT) connect();
    return;
  }
  failover.available = await Promise.any(session.others.filter((url) => url !== location.origin).map(responding)).catch(() => "");
  if (failover.available && !mustStay()) location.replace(addressElsewhere(isBusy()));
}

/** The page stays while `mustStay` says that input would be lost. */
export function watchNode(conditions) {
  setInterval(async () => {
    if (isSilent() || isStuck()) redraw();
    if (!isSilent() || looking) return;
    looking = true;
    await findAnother(conditions);
    setTimeout(() => { looking = false; }, 2000);
  }, 1000);
}
