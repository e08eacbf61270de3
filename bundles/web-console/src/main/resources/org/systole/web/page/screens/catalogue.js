// A searchable list of agents.

import { choice } from "../model/drafts.js";
import { matches, quiet, search, some } from "../ui/elements.js";
import { html, repeat } from "../ui/html.js";
import { declaration } from "./parameters.js";

const SHOWN = 24;
const AT_ONCE = 2;

/** A description costs the node one run of the agent, which it then remembers. So the page asks for a few at a time. */
function descriptions(agents) {
  const known = new Map();
  let loading = 0;
  for (const agent of agents) {
    const { value, error } = declaration(agent);
    known.set(agent, value?.description ?? error);
    if (!value && !error && ++loading === AT_ONCE) break;
  }
  return known;
}

export function catalogue(name, agents) {
  const filter = choice(name);
  const found = agents.filter((agent) => matches(agent, filter.value)).sort((a, b) => b.startsWith("ocf:") - a.startsWith("ocf:") || a.localeCompare(b));
  const described = descriptions(found.slice(0, SHOWN));
  const entry = (agent) => html`<li><a class="link" href="#create/${encodeURIComponent(agent)}">${agent}</a>${quiet(described.get(agent))}</li>`;
  return html`${search("Find an agent", filter)}${found.length
    ? some(name, found, SHOWN, (shown) => html`<ul class="catalogue">${repeat(shown, (agent) => agent, entry)}</ul>`) : html`<p>No agent matches.</p>`}`;
}
