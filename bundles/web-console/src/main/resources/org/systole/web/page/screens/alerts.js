// The Alerts section of the Settings screen. The form of an alert comes from its notifier's declaration.

import { assignments, children, inherits, objects, pairs } from "../model/objects.js";
import { commandQuery } from "../model/queries.js";
import { button, testAlertButton } from "../ui/buttons.js";
import { openDialog } from "../ui/dialog.js";
import { loaded } from "../ui/elements.js";
import { batch, dialogForm, parameterChanges, parameterFields, valuesOf } from "../ui/form.js";
import { html, nothing } from "../ui/html.js";
import { shownValue } from "./parameters.js";

const AGENT = "a Pacemaker alert agent";
const OPTIONS = {
  severity: { choices: ["warning", "critical"], description: "Sends only events of at least this severity." },
  kinds: { description: "Sends only these kinds of event, such as node or resource.failed." },
  nodes: { description: "Sends only the events of these nodes." },
  resources: { description: "Sends only the events of these resources." },
  digest: { description: "Combines the events of this time, such as 5min. Critical ones are sent at once." },
  timeout: { default: "30s", description: "The time limit of one attempt." },
  enabled: { choices: ["true", "false"], default: "true" },
};
const RECIPIENT = { parameter: "recipient", sensitive: true };

const withNotifiers = (view) => loaded(commandQuery(["notify", "types"]), ({ data }) => view(data.types));

/** The fields of parameters and options, and the arguments that set them. */
function settings(notifier, alert) {
  const declared = notifier?.parameters ?? [];
  // A notifier has few parameters, so none is folded away.
  const parameters = parameterFields(declared, pairs(alert, "instance_attributes"), declared.map(({ name }) => name));
  const meta = pairs(alert, "meta_attributes");
  const options = Object.entries(OPTIONS).map(([name, field]) => ({ ...field, name, value: meta[name], folded: !(name in meta) }));
  const changes = (values) => {
    const { arguments: changed, secrets, option } = parameterChanges(parameters, values);
    const changedOptions = assignments(Object.fromEntries(options.map(({ name }) => [name, values[name]])), meta);
    return { words: [...changed, ...changedOptions.length ? ["meta", ...changedOptions] : []], secrets, option };
  };
  return { fields: [...parameters, ...options], changes };
}

function add() {
  const title = "Add alert";
  openDialog(title, () => withNotifiers((notifiers) => {
    const type = { name: "type", label: "Notifier", options: [...notifiers.map(({ name }) => name), AGENT] };
    const notifier = notifiers.find(({ name }) => name === valuesOf(title, [type]).type);
    const { fields, changes } = settings(notifier, {});
    const request = (values) => {
      const { words, secrets, option } = changes(values);
      const recipient = values.recipient ? ["recipient", values.recipient] : [];
      return batch(`Add alert ${values.id}`, [["alert", "create", values.id, notifier?.name ?? values.path, ...words, ...recipient, ...option]], { secrets });
    };
    return dialogForm(title, {
      fields: [{ name: "id", label: "Name", required: true }, type,
        ...notifier ? [] : [{ name: "path", label: "Path", required: true, description: "A program on every node." }],
        { ...RECIPIENT, name: "recipient", label: "Recipient", description: "Such as an e-mail address, or the URL of a webhook." }, ...fields],
      request,
    });
  }));
}

function editForm(title, alert, notifier) {
  const { fields, changes } = settings(notifier, alert);
  // A recipient with settings of its own would lose them.
  const recipients = children(alert, "recipient").filter((recipient) => children(recipient).length === 0).map(({ id, value }, index) =>
    ({ ...RECIPIENT, id, value, name: `recipient ${id}`, label: `Recipient${index ? ` ${index + 1}` : ""}`,
      description: `${id}. Clear it to remove it.${value.includes("***") ? " To change it, type the whole address." : ""}` }));
  const request = (values) => {
    const { words, secrets, option } = changes(values);
    const replaced = recipients.filter(({ name, value }) => values[name] !== value);
    const added = [...replaced.map(({ name }) => values[name]), values.recipient].filter(Boolean).flatMap((address) => ["recipient", address]);
    const lines = replaced.map(({ id }) => ["alert", "remove-recipient", alert.id, id]);
    if (words.length + added.length) lines.push(["alert", "update", alert.id, ...words, ...added, ...option]);
    return lines.length > 0 && batch(`Update alert ${alert.id}`, lines, { secrets });
  };
  return dialogForm(title, { editing: true, fields: [...recipients, { ...RECIPIENT, name: "recipient", label: "New recipient" }, ...fields], request });
}

function edit(id) {
  const title = `Edit ${id}`;
  openDialog(title, () => withNotifiers((notifiers) =>
    loaded(objects("alert", id), ([alert]) => editForm(title, alert, notifiers.find(({ name }) => name === alert.path)))));
}

function describe(alert) {
  const recipients = children(alert, "recipient").map(({ value }) => value);
  const values = Object.entries({ ...pairs(alert, "instance_attributes"), ...pairs(alert, "meta_attributes") });
  return html`${alert.path}${recipients.length ? ` to ${recipients.join(", ")}` : nothing}
    ${values.map(([name, value]) => html`<div class="quiet">${name}: ${shownValue(value)}</div>`)}`;
}

export const ALERTS = {
  type: "alert",
  heading: "Alerts",
  describe,
  editor: (alert) => !inherits(alert) && (() => edit(alert.id)),
  buttons: () => html`${button("Add alert", add)}${testAlertButton()}`,
};
