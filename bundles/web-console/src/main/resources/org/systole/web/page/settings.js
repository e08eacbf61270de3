// The Settings screen: constraints, clones, alerts and cluster options, each with its forms.

import { el, line, long, some, table } from "./dom.js";
import { assignments, fields, form, load, proposeBatch } from "./forms.js";
import { part, resource } from "./live.js";
import { post, show } from "./orders.js";

export const title = "Settings";
export const role = "administrator";

const SCORE = { name: "score", label: "Score", required: true, help: "INFINITY makes it mandatory; a number is a preference." };
const ACTIONS = ["start", "promote", "demote", "stop"];
const YES_NO = ["false", "true"];

const resources = (name, label, options = part("resources") ?? []) => ({ name, label, required: true, options });
const small = (label, onclick, more = {}) => el("button", { type: "button", class: "small", onclick, ...more }, label);

const alertForm = (path, recipient, parameters) => ({
  inputs: () => [{ name: "id", label: "Name", required: true }, { name: "recipient", required: Boolean(path), ...recipient }, ...parameters],
  command: ({ id, recipient: address, program, ...values }) =>
    ["create", id, path ?? program, ...assignments(values), ...(address ? ["recipient", address] : [])],
});

const SECTIONS = [
  { type: "constraint", heading: "Constraints", remove: "delete", forms: {
    "Add location": {
      inputs: () => [resources("id", "Resource"), { name: "relation", label: "Relation", options: ["prefers", "avoids"] },
        { name: "node", label: "Node", options: (part("nodes") ?? []).map(({ name }) => name) }, { ...SCORE, value: "100" }],
      command: ({ id, relation, node, score }) => ["location", id, relation, `${node}=${score}`],
    },
    "Add colocation": {
      inputs: () => [resources("id", "Resource"), resources("other", "Runs with"), { name: "state", label: "In the role", options: ["Started", "Promoted"] },
        { ...SCORE, value: "INFINITY", help: `${SCORE.help} A negative score keeps them apart.` }],
      command: ({ id, other, state, score }) => ["colocation", id, "with", state, other, `score=${score}`],
    },
    "Add order": {
      inputs: () => [resources("first", "First"), { name: "before", label: "First action", options: ACTIONS }, resources("second", "Then"),
        { name: "after", label: "Then action", options: ACTIONS }, { name: "kind", label: "Kind", options: ["Mandatory", "Optional", "Serialize"] }],
      command: ({ first, before, second, after, kind }) => ["order", before, first, "then", after, second, `kind=${kind}`],
    },
  } },
  { type: "clone", heading: "Clones", remove: "delete", forms: {
    "Add clone": {
      inputs: () => [resources("id", "Resource", (part("resources") ?? []).filter((id) => resource(id)?.kind !== "clone")),
        { name: "clone-max", label: "Instances", fallback: "one on each node" },
        { name: "promotable", label: "Promotable", options: YES_NO, help: "One instance becomes the primary." },
        { name: "notify", label: "Notify", options: YES_NO, help: "Instances learn of each other's starts and stops." }],
      command: ({ id, ...options }) => ["create", id, ...assignments(options, { promotable: "false", notify: "false" })],
    },
  } },
  { type: "alert", heading: "Alerts", remove: "delete", forms: {
    "Add e-mail alert": alertForm("email", { label: "E-mail address" }, [{ name: "smtp_host", label: "Mail server", required: true },
      { name: "smtp_port", label: "Port" }, { name: "smtp_tls", label: "Encryption", options: ["no", "starttls", "ssl"] },
      { name: "from", label: "Sender" }, { name: "user", label: "User" }, { name: "password", label: "Password", secret: true }]),
    "Add webhook": alertForm("webhook", { label: "URL" }, [{ name: "format", label: "Format", choices: ["json", "slack", "teams"] }]),
    "Add alert agent": alertForm(undefined, { label: "Recipient" }, [{ name: "program", label: "Path", required: true, help: "A program on every node." }]),
  } },
  { type: "property", heading: "Cluster options", remove: "unset", forms: {} },
];

export function open(content) {
  const change = (heading, command, parameters) => proposeBatch(heading, [command], { parameters, done: () => open(content) });
  load(content, () => Promise.all(SECTIONS.map(async ({ type, heading, remove, forms }) => {
    const row = (text) => {
      const [kind, id, ...details] = text.split(" ");
      const name = id.replace(/:$/, "");
      return line(name, long([...(kind === type ? [] : [kind]), ...details].join(" ").replace(/^value=/, "")),
        small("Remove", () => change(`Remove ${name}`, [type, remove, name]), { "aria-label": `Remove ${name}` }));
    };
    const objects = await post("api/objects", { type });
    const buttons = Object.entries(forms).map(([label, { inputs, command }]) =>
      small(label, () => show(label, form(fields(inputs()), (values) => change(label, [type, ...command(values)], inputs())))));
    return el("section", {}, el("h2", {}, heading),
      objects.length ? some(objects, 20, (shown) => table(["Name", "Definition", "Actions"], shown.map(row))) : el("p", { class: "quiet" }, "None."),
      el("div", { class: "buttons left" }, type === "property" ? small("Set option", () => setOption(change)) : buttons));
  })));
}

function setOption(change) {
  const content = el("div", {});
  show("Set option", content);
  load(content, async () => {
    const { parameters } = await post("api/options", {});
    const choice = fields([{ name: "name", label: "Option", options: parameters.map(({ name }) => name).sort() }]);
    const input = el("div", {});
    const describe = () => input.replaceChildren(fields([
      { ...parameters.find(({ name }) => name === choice.querySelector("select").value), name: "value", label: "Value", required: true }]));
    choice.addEventListener("change", describe);
    describe();
    return [form([choice, input], ({ name, value }) => change(`Set ${name}`, ["property", "set", `${name}=${value}`]))];
  });
}
