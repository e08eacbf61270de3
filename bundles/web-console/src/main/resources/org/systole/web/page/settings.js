// The Settings screen: constraints, clones, alerts and cluster options, each with its forms.

import { CONSTRAINT_FORMS, editorOf, readConstraints, resources } from "./constraints.js";
import { el, long, some, stackingTable } from "./dom.js";
import { assignments, fields, form, load, proposeBatch } from "./forms.js";
import { part, resource } from "./live.js";
import { post, show } from "./orders.js";
import { sentence } from "./sentences.js";

export const title = "Settings";
export const role = "administrator";

const YES_NO = ["false", "true"];

const small = (label, onclick, more = {}) => el("button", { type: "button", class: "small", onclick, ...more }, label);

const alertForm = (path, recipient, parameters) => ({
  inputs: () => [{ name: "id", label: "Name", required: true }, { name: "recipient", required: Boolean(path), ...recipient }, ...parameters],
  command: ({ id, recipient: address, program, ...values }) =>
    ["create", id, path ?? program, ...assignments(values), ...(address ? ["recipient", address] : [])],
});

const SECTIONS = [
  { type: "constraint", heading: "Constraints", remove: "delete", forms: CONSTRAINT_FORMS },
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
    "Add webhook": alertForm("webhook", { label: "URL", help: "With a secret URL, any name." }, [
      { name: "format", label: "Format", choices: ["json", "slack", "teams"] },
      { name: "secret_url", label: "Secret URL", secret: true, help: "For a URL that contains a secret, as those of chat services do." },
      { name: "user", label: "User" }, { name: "password", label: "Password", secret: true },
      { name: "token", label: "Bearer token", secret: true }]),
    "Add alert agent": alertForm(undefined, { label: "Recipient" }, [{ name: "program", label: "Path", required: true, help: "A program on every node." }]),
  } },
  { type: "property", heading: "Cluster options", remove: "unset", forms: {} },
];

/** The objects of a section, each with its name, its definition as text and, for a constraint, its editor. */
async function list(type) {
  if (type === "constraint") {
    return (await readConstraints()).map((constraint) => ({ name: constraint.id, definition: sentence(constraint), editor: editorOf(constraint) }));
  }
  return (await post("api/objects", { type })).map((text) => {
    const [kind, id, ...details] = text.split(" ");
    return { name: id.replace(/:$/, ""), definition: [...(kind === type ? [] : [kind]), ...details].join(" ").replace(/^value=/, "") };
  });
}

export function open(content) {
  const done = () => open(content);
  const change = (heading, command, parameters) => proposeBatch(heading, [command], { parameters, done });
  const edit = (heading, { inputs, commands }) => show(heading, form(fields(inputs), (values) => proposeBatch(heading, commands(values), { done })));
  load(content, () => Promise.all(SECTIONS.map(async ({ type, heading, remove, forms }) => {
    const row = ({ name, definition, editor }) => [name, long(definition), el("span", { class: "together" },
      editor && small("Edit", () => edit(`Edit ${name}`, editor), { "aria-label": `Edit ${name}` }),
      small("Remove", () => change(`Remove ${name}`, [type, remove, name]), { "aria-label": `Remove ${name}` }))];
    const objects = await list(type);
    const buttons = Object.entries(forms).map(([label, { inputs, command }]) =>
      small(label, () => show(label, form(fields(inputs()), (values) => change(label, [type, ...command(values)], inputs())))));
    return el("section", {}, el("h2", {}, heading),
      objects.length ? some(objects, 20, (shown) => stackingTable(["Name", "Definition", "Actions"], shown.map(row))) : el("p", { class: "quiet" }, "None."),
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
