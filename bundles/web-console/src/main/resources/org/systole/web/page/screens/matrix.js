// Services by nodes: what runs where, since when, why there, and where it would go.

import { choice } from "../model/drafts.js";
import { nodes, part, resource, services } from "../model/live.js";
import { chip, matches, search, some } from "../ui/elements.js";
import { html, nothing, repeat } from "../ui/html.js";
import { ago, because, clock, presence, state } from "../ui/words.js";

const WIDE = 9; // with more nodes there is no column for each
const ROWS = 150;
const FOLDED_ROWS = 8; // keeps the nodes of a large cluster in sight

const unfolded = (id) => choice(`members of ${id}`, false);
const since = (at) => (at ? html`<time title="since ${clock(at)}">${ago(at)}</time>` : nothing);

function cell(service, { name }) {
  const place = service.places[name];
  if (place) {
    const look = place.failed || place.unclean || place.unreachable ? "bad" : place.role.endsWith("ing") || place.active < place.all ? "busy" : "good";
    return html`<td class="place" data-node=${name}>${chip(presence(place), look)}${since(place.since)}</td>`;
  }
  return service.next?.includes(name)
    ? html`<td class="place" data-node=${name}><span class="chip next" title="Failover target if the current node is lost">next</span></td>`
    : html`<td class="place"></td>`;
}

function where(service) {
  const names = Object.keys(service.places);
  const shown = names.slice(0, 4).join(", ") + (names.length > 4 ? ` and ${names.length - 4} more` : "");
  return html`<td class="place">${shown || "none"}${names.length === 1 ? since(service.places[names[0]].since) : nothing}</td>`;
}

function ifLost(service) {
  if (Object.keys(service.places).length !== 1 || service.kind === "clone") return "";
  if (!service.next) return service.parent ? "" : "…";
  return service.next.length ? service.next.join(", ") : html`<strong class="nowhere">none</strong>`;
}

const labelled = (look, label, content) => (content ? html`<td class=${look} data-label=${label}>${content}</td>` : html`<td></td>`);

function row({ service, depth }) {
  const members = unfolded(service.id);
  const toggle = service.members.length ? html`<button type="button" class="fold" aria-expanded=${members.value}
    aria-label="Members of ${service.id}" @click=${() => members.set(!members.value)}>›</button>` : html`<span class="fold"></span>`;
  return html`
    <tr class="depth${depth}">
      <th scope="row">${toggle}<a class="link name" href="#service/${encodeURIComponent(service.id)}">${service.id}</a></th>
      <td class="state">${chip(...state(service))}</td>
      ${nodes().length <= WIDE ? nodes().map((node) => cell(service, node)) : where(service)}
      ${labelled("why", "Placement reason", service.why && because(service))}${labelled("lost", "Failover target", ifLost(service))}
    </tr>`;
}

function withMembers(service, depth) {
  const members = unfolded(service.id).value ? service.members.map(resource).filter(Boolean) : [];
  return [{ service, depth }, ...members.flatMap((member) => withMembers(member, depth + 1))];
}

const grid = (shown) => html`
  <div class="scroll" tabindex="0" role="region" aria-label="Services by node"><table>
    <caption>Which service runs on which node</caption>
    <thead><tr><th scope="col">Service</th><th scope="col">State</th>
      ${nodes().length <= WIDE ? nodes().map((node) => html`<th scope="col" class=${node.online ? "" : "gone"}>${node.name}</th>`) : html`<th scope="col">Nodes</th>`}
      <th scope="col">Placement reason</th><th scope="col">Failover target</th></tr></thead>
    <tbody>${repeat(shown.flatMap((service) => withMembers(service, 0)), ({ service }) => service.id, row)}</tbody>
  </table></div>`;

const rank = (service) => ["bad", "busy", "off", "good"].indexOf(state(service)[1]);
const searchable = (service) => [service.id, ...service.members, ...Object.keys(service.places), state(service)[0]].join(" ");

const firstStep = () => (part("cluster").needsFenceDevice
  ? html`Before it runs services, the cluster must be able to switch a failed node off. <a href="#create">Add a fence device</a>`
  : html`No services are configured. <a href="#create">Create one</a>`);

/** Among many services, those in trouble come first. */
export function matrix() {
  const filter = choice("services");
  const found = services().map(resource).filter((service) => service && matches(searchable(service), filter.value));
  const limit = part("cluster").healthy ? FOLDED_ROWS : ROWS;
  if (found.length > limit) found.sort((a, b) => rank(a) - rank(b));
  return html`
    <section id="services"><div class="bar"><h2>Services</h2>${search("Find a service or node", filter)}</div>
      <div id="matrix">${found.length ? some("services", found, limit, grid)
        : html`<p class="quiet">${services().length ? "No matching services." : firstStep()}</p>`}</div></section>`;
}
