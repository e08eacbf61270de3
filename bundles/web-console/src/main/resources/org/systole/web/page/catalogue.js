// A searchable list of agents. A description costs the node one run of the agent's script, which it then remembers,
// so the page asks only for those that scroll into view.

import { el, some } from "./dom.js";
import { post } from "./orders.js";

const AT_ONCE = 2;
const descriptions = new Map();
const waiting = new Set();
let requests = 0;

async function describeNext() {
  const [entry] = waiting;
  if (!entry || requests === AT_ONCE) return;
  waiting.delete(entry);
  const { agent } = entry.dataset;
  if (entry.isConnected) {
    requests++;
    try {
      if (!descriptions.has(agent)) descriptions.set(agent, (await post("api/agent", { agent })).description);
      entry.lastChild.textContent = descriptions.get(agent);
    } catch (error) {
      entry.lastChild.textContent = error.message;
    }
    requests--;
  }
  describeNext();
}

function onVisibilityChanged(changes) {
  for (const { target, isIntersecting } of changes) {
    if (isIntersecting && !target.lastChild.textContent) waiting.add(target);
    else waiting.delete(target);
    describeNext();
  }
}

/** The search field and the list; `choose` gets the agent that the user clicks. */
export function catalogue(names, choose) {
  const sorted = [...names].sort((a, b) => b.startsWith("ocf:") - a.startsWith("ocf:") || a.localeCompare(b));
  const list = el("div", {});
  const observer = new IntersectionObserver(onVisibilityChanged, { rootMargin: "200px" });
  const entry = (agent) => {
    const item = el("li", { "data-agent": agent }, el("button", { type: "button", class: "link", onclick: () => choose(agent) }, agent),
      el("p", { class: "quiet" }, descriptions.get(agent)));
    observer.observe(item);
    return item;
  };
  const draw = (text) => {
    observer.disconnect();
    const found = sorted.filter((agent) => agent.toLowerCase().includes(text.trim().toLowerCase()));
    list.replaceChildren(found.length ? some(found, 24, (shown) => el("ul", { class: "catalogue" }, shown.map(entry))) : "No agent matches.");
  };
  draw("");
  return [el("input", { type: "search", placeholder: "Find an agent", "aria-label": "Find an agent", oninput: (event) => draw(event.target.value) }), list];
}
