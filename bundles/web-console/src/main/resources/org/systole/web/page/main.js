// Renders the whole page from the model, after every event and every message of the node. No view keeps state.

import { followActions, runningActions } from "./model/actions.js";
import { hasUnsavedInput, resetShownDrafts } from "./model/drafts.js";
import { watchNode } from "./model/failover.js";
import { connect, part, session } from "./model/live.js";
import { refreshQueries } from "./model/queries.js";
import { onRedraw, redraw } from "./model/redraw.js";
import * as configuration from "./screens/configuration.js";
import * as create from "./screens/create.js";
import * as fencing from "./screens/fencing.js";
import * as logs from "./screens/logs.js";
import * as outages from "./screens/outages.js";
import * as overview from "./screens/overview.js";
import * as plugins from "./screens/plugins.js";
import * as settings from "./screens/settings.js";
import * as users from "./screens/users.js";
import * as whatIf from "./screens/whatif.js";
import { actionNotices } from "./ui/action.js";
import { permits } from "./ui/buttons.js";
import { closeDialogs, dialog, syncDialog } from "./ui/dialog.js";
import { html, keyed, nothing, render } from "./ui/html.js";
import { logIn, logOut } from "./ui/login.js";
import { connection, isOutdated, notices } from "./ui/notices.js";

const SCREENS = new Map(Object.entries({
  overview, create, settings, "what-if": whatIf, configuration, fencing, plugins, outages, logs, users,
}));

/** The address names a screen and its argument, as in #create/ocf:heartbeat:Dummy. */
function route() {
  const [name, ...rest] = location.hash.slice(1).split("/");
  const argument = new URLSearchParams(`a=${rest.join("/")}`).get("a");
  if (SCREENS.has(name)) return { name, argument };
  return { name: "overview", details: overview.DETAILS.get(name)?.(argument) };
}

function content(screen, argument) {
  if (!session.token) {
    return html`<p>This screen requires a login.</p><button type="button" class="main" @click=${() => logIn()}>Log in</button>`;
  }
  return permits(screen.role ?? "viewer") ? screen.view(argument) : html`<p>This screen requires the role ${screen.role}.</p>`;
}

const header = (current) => html`
  <header>
    <div class="brand">
      <svg viewBox="0 0 32 32" aria-hidden="true"><path d="M2 17h7l3-9 6 17 4-12 2 4h6"/></svg>
      <span id="cluster">${part("cluster")?.name || "Systole"}</span>
    </div>
    <nav id="screens" aria-label="Screens">
      ${[...SCREENS].map(([name, { title }]) => html`<a href="#${name}" aria-current=${name === current ? "page" : nothing}>${title}</a>`)}
    </nav>
    <p id="seen" class="quiet">${connection()}</p>
    <button id="login" type="button" ?hidden=${!session.node} @click=${() => (session.token ? logOut() : logIn())}
      >${session.token ? "Log out" : "Log in"}</button>
  </header>`;

function page() {
  const { name, argument, details } = route();
  const screen = SCREENS.get(name);
  return html`
    <button type="button" class="skip" @click=${() => document.querySelector("main").focus()}>Skip to the content</button>
    ${header(name)}${notices()}
    <main tabindex="-1" class=${isOutdated() ? "outdated" : ""}>
      ${actionNotices()}
      ${keyed(`${session.user} ${name} ${argument ?? ""}`, screen === overview ? overview.view() : html`
        <section id="screen" class="content" aria-labelledby="screen-title">
          <h1 id="screen-title">${screen.title}</h1>${content(screen, argument)}
        </section>`)}
    </main>
    ${dialog(details)}`;
}

onRedraw(() => {
  resetShownDrafts();
  render(page(), document.body);
  document.title = overview.windowTitle();
  syncDialog();
  followActions();
  refreshQueries();
});

for (const event of ["click", "input", "submit"]) addEventListener(event, redraw);
addEventListener("hashchange", ({ oldURL, newURL }) => {
  closeDialogs();
  if (![oldURL, newURL].some((url) => overview.DETAILS.has(new URL(url).hash.slice(1).split("/")[0]))) {
    scrollTo(0, 0);
    document.querySelector("main").focus({ preventScroll: true });
  }
});
addEventListener("beforeunload", (event) => configuration.isEdited() && event.preventDefault());
watchNode({ mustStay: () => hasUnsavedInput() || configuration.isEdited(), isBusy: () => runningActions().length > 0 });
connect();
redraw();
