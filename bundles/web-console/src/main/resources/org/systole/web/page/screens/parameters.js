// A resource's parameters in its dialog, with the buttons that edit and delete it.

import { inherits, objects, pairs } from "../model/objects.js";
import { NEVER, query } from "../model/queries.js";
import { propose } from "../ui/action.js";
import { button } from "../ui/buttons.js";
import { openDialog } from "../ui/dialog.js";
import { chip, loaded, long, quiet, table } from "../ui/elements.js";
import { batch, dialogForm, parameterChanges, parameterFields } from "../ui/form.js";
import { html, nothing } from "../ui/html.js";

export const isFenceDevice = (agent) => agent.startsWith("stonith:");

/** The description and the parameters that an agent declares. */
export const declaration = (agent) => query("api/agent", { agent }, { depends: NEVER });

export const shownValue = (value) => ({ "lrm://": html`${chip("set", "good")} in the secret store`, "***": chip("set", "good") }[value] ?? long(value));

function edit(type, id, agent) {
  const title = `Edit ${id}`;
  openDialog(title, () => loaded(declaration(agent), ({ parameters }) => loaded(objects(type, id), ([definition]) => {
    const fields = parameterFields(parameters, pairs(definition, "instance_attributes"));
    const request = (values) => {
      const { arguments: changes, secrets, option } = parameterChanges(fields, values);
      return changes.length > 0
        && batch(`Update ${id}`, [[type, "update", id, ...changes, ...option]], { secrets, test: isFenceDevice(agent) ? id : undefined });
    };
    return dialogForm(title, { fields, request, editing: true });
  })));
}

export function parameterSection({ id: instance, agent }) {
  const type = isFenceDevice(agent) ? "stonith" : "resource";
  const id = instance.replace(/:\d+$/, "");
  return html`<h3>Parameters</h3>${loaded(objects(type, id), ([definition]) => {
    const values = Object.entries(pairs(definition, "instance_attributes"));
    const editable = definition.tag === "primitive" && !inherits(definition);
    return html`
      ${values.length ? table(["Name", "Value"], values, ([name, value]) => [name, shownValue(value)]) : quiet("None are set here.")}
      ${inherits(definition) ? quiet("A template, rule or reference sets more; see the Configuration screen.") : nothing}
      <div class="buttons left">
        ${editable ? button("Edit parameters", () => edit(type, id, agent), { role: "administrator" }) : nothing}
        ${button("Delete", () => propose(batch(`Delete ${id}`, [[type, "delete", id]], { next: "overview" })), { role: "administrator" })}
      </div>`;
  })}`;
}
