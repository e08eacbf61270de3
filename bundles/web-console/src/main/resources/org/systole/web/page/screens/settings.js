// The Settings screen: constraints, clones, alerts and cluster options, each with its forms.

import { resource, services } from "../model/live.js";
import { assignments, children, objects, pairs } from "../model/objects.js";
import { NEVER, query } from "../model/queries.js";
import { propose } from "../ui/action.js";
import { button } from "../ui/buttons.js";
import { openDialog } from "../ui/dialog.js";
import { loaded, long, problem, quiet, some, table } from "../ui/elements.js";
import { batch, dialogForm, openForm, valuesOf } from "../ui/form.js";
import { html, nothing } from "../ui/html.js";
import { ALERTS } from "./alerts.js";
import { CONSTRAINT_FORMS, editorOf, resources } from "./constraints.js";
import { sentence } from "./sentences.js";

export const title = "Settings";
export const role = "administrator";

const ROWS = 20;
const CLONE_OPTIONS = [
  { name: "clone-max", label: "Instances", default: "one on each node" },
  { name: "promotable", label: "Promotable", options: ["false", "true"], description: "One instance becomes the primary." },
  { name: "notify", label: "Notify", options: ["false", "true"], description: "Instances learn of each other's starts and stops." }];
const CLONE_DEFAULTS = { promotable: "false", notify: "false" };

/** Opens the form of an object. `editor` gets the object as it is now, and returns its `fields` and the `lines` that change it. */
function edit(type, id, editor) {
  const heading = `Edit ${id}`;
  openDialog(heading, () => loaded(objects(type, id), ([object]) => {
    const { fields, lines } = editor(object) ?? {};
    const request = (values) => lines(values).length > 0 && batch(heading, lines(values));
    return fields ? dialogForm(heading, { fields, request, editing: true }) : problem(`${id} can now be edited only on the Configuration screen.`);
  }));
}

const addButton = (label, fields, line) => button(label, () => openForm(label, () => ({ fields: fields(), request: (values) => batch(label, [line(values)]) })));

function cloneEditor(clone) {
  const current = { ...CLONE_DEFAULTS, ...pairs(clone, "meta_attributes") };
  return {
    fields: CLONE_OPTIONS.map((field) => ({ ...field, value: current[field.name] })),
    lines: (values) => (assignments(values, current).length ? [["clone", "update", clone.id, ...assignments(values, current)]] : []),
  };
}

/** Without a name, the user chooses the option. */
function setOption(name) {
  const heading = name ? `Edit ${name}` : "Set option";
  openDialog(heading, () => loaded(query("api/options", {}, { depends: NEVER }), ({ parameters }) => loaded(objects("property"), (set) => {
    const chooser = { name: "option", label: "Option", options: parameters.map((parameter) => parameter.name).sort() };
    const option = name ?? valuesOf(heading, [chooser]).option;
    const value = {
      ...parameters.find((parameter) => parameter.name === option),
      name: `value of ${option}`, parameter: option, label: "Value", required: true, value: set.find(({ id }) => id === option)?.value,
    };
    const request = (values) => batch(`Set ${option}`, [["property", "set", `${option}=${values[value.name]}`]]);
    return dialogForm(heading, { fields: name ? [value] : [chooser, value], request, editing: true });
  })));
}

const SECTIONS = [
  {
    type: "constraint",
    heading: "Constraints",
    describe: (constraint) => long(sentence(constraint)),
    editor: (constraint) => editorOf(constraint) && (() => edit("constraint", constraint.id, editorOf)),
    buttons: () => Object.entries(CONSTRAINT_FORMS).map(([label, { fields, command }]) => addButton(label, fields, (values) => ["constraint", ...command(values)])),
  },
  {
    type: "clone",
    heading: "Clones",
    describe: (clone) => [`of ${children(clone).find(({ tag }) => ["primitive", "group"].includes(tag))?.id}`, ...assignments(pairs(clone, "meta_attributes"))].join(", "),
    editor: (clone) => () => edit("clone", clone.id, cloneEditor),
    buttons: () => addButton("Add clone", () => [resources("resource", "Resource", services().filter((id) => resource(id)?.kind !== "clone")), ...CLONE_OPTIONS],
      ({ resource: id, ...options }) => ["clone", "create", id, ...assignments(options, CLONE_DEFAULTS)]),
  },
  ALERTS,
  {
    type: "property",
    heading: "Cluster options",
    removal: "unset",
    describe: ({ value = "" }) => long(value),
    editor: ({ id }) => () => setOption(id),
    buttons: () => button("Set option", () => setOption()),
  },
];

function section({ type, heading, removal = "delete", describe, editor, buttons }) {
  const row = (object) => [object.id, describe(object), html`<span class="together">
    ${editor(object) ? button("Edit", editor(object), { name: `Edit ${object.id}` }) : nothing}
    ${button("Remove", () => propose(batch(`Remove ${object.id}`, [[type, removal, object.id]])), { name: `Remove ${object.id}` })}</span>`];
  const list = (all) => (all.length ? some(heading, all, ROWS, (shown) => table(["Name", "Definition", "Actions"], shown, row, { key: ({ id }) => id })) : quiet("None."));
  return html`<section><h2>${heading}</h2>${loaded(objects(type), list)}<div class="buttons left">${buttons()}</div></section>`;
}

export const view = () => SECTIONS.map(section);
