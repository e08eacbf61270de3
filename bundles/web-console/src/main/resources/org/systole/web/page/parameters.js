// A resource's parameters in its dialog, with the buttons that edit and delete it.

import { el, line, long, table } from "./dom.js";
import { assignments, form, load, parameterFields, proposeBatch, valuesOf } from "./forms.js";
import { post, show } from "./orders.js";
import { restrict } from "./roles.js";
import { children } from "./sentences.js";

const action = (label, onclick) => restrict(el("button", { type: "button", class: "small", onclick }, label), "administrator");

export async function parameterSection({ id, agent }) {
  const type = agent?.startsWith("stonith:") ? "stonith" : "resource";
  const [definition] = (await post("api/definition", { type, id: id.replace(/:\d+$/, "") })).results;
  const sets = children(definition, "instance_attributes");
  const plain = sets.filter((set) => set.id && children(set, "rule").length === 0);
  const values = Object.fromEntries(plain.flatMap((set) => children(set, "nvpair")).filter((pair) => pair.name).map((pair) => [pair.name, pair.value ?? ""]));
  const rows = Object.entries(values).map(([name, value]) => line(name, value === "lrm://" ? el("span", { class: "quiet" }, "in the secret store") : long(value)));
  const inherits = plain.length < sets.length || definition.template;
  return [el("h3", {}, "Parameters"), rows.length ? table(["Name", "Value"], rows) : el("p", { class: "quiet" }, "None are set here."),
    inherits ? el("p", { class: "quiet" }, "A template, rule or reference sets more; see the Configuration screen.") : "",
    el("div", { class: "buttons left" },
      definition.tag === "primitive" && !inherits ? action("Edit parameters", () => edit(type, definition.id, agent, values)) : "",
      action("Delete", () => proposeBatch(`Delete ${definition.id}`, [[type, "delete", definition.id]])))];
}

function edit(type, id, agent, previous) {
  const content = el("div", {});
  show(`Edit ${id}`, content);
  load(content, async () => {
    const { parameters: declared } = await post("api/agent", { agent });
    const undeclared = Object.keys(previous).filter((name) => !declared.some((parameter) => parameter.name === name))
      .map((name) => ({ name, secret: ["***", "lrm://"].includes(previous[name]) }));
    const parameters = [...declared, ...undeclared].map((parameter) => ({ ...parameter, value: previous[parameter.name] }));
    const inputs = parameterFields(parameters);
    // An input drops line breaks, which must not count as a change.
    const initial = valuesOf(inputs);
    return [form(inputs, (values) => proposeBatch(`Update ${id}`, [[type, "update", id, ...assignments(values, initial)]], { parameters }))];
  });
}
