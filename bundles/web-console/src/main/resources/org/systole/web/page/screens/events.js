// What has happened, newest first.

import { choice } from "../model/drafts.js";
import { query } from "../model/queries.js";
import { loaded, quiet, search } from "../ui/elements.js";
import { html, nothing } from "../ui/html.js";
import { clock } from "../ui/words.js";
import { failoverSteps } from "./outages.js";

function look(type) {
  if (/lost|failed/.test(type)) return "bad";
  return /started|online|regained|confirmed|passed/.test(type) ? "good" : "off";
}

const row = ({ type, at, message }) => html`
  <li class=${look(type)}><time title=${clock(at / 1000)}>${new Date(at).toLocaleTimeString(undefined, { hourCycle: "h23" })}</time><span>${message}</span></li>`;

export function events() {
  const filter = choice("events");
  const failover = query("api/failover").value;
  const list = (found) => (found.length ? html`<ol class="events" tabindex="0" aria-label="Events, newest first">${found.toReversed().map(row)}</ol>`
    : quiet(filter.value ? "No matching events." : "No events."));
  return html`
    <section id="events">
      <div class="bar"><h2>Events</h2>${search("Filter events", filter)}
        <a id="export" class="button small" href="api/events.csv?find=${encodeURIComponent(filter.value)}" download>Export</a></div>
      ${failover?.node ? html`<h3><a href="#outages">Last failover</a></h3>${failoverSteps(failover)}` : nothing}
      ${loaded(query("api/events", { find: filter.value }, { key: "events" }), list)}
    </section>`;
}
