// The Users screen.

import { el, line, table } from "./dom.js";
import { fields, form, load } from "./forms.js";
import { post, propose, show } from "./orders.js";

export const title = "Users";
export const role = "administrator";

const ROLE = { name: "role", label: "Role", options: ["viewer", "operator", "administrator"] };
const PASSWORD = { name: "password", label: "Password", required: true, secret: true };

export function open(content) {
  const change = (heading, values) => propose(heading, "api/user", values, { done: () => open(content) });
  const button = (label, name, action, inputs) => {
    const heading = `${label}: ${name}`;
    const submit = (values) => change(heading, { ...values, name, action });
    const onclick = () => (inputs ? show(heading, form(fields(inputs), submit)) : submit({}));
    return el("button", { type: "button", class: "small", "aria-label": heading, onclick }, label);
  };
  load(content, async () => {
    const rows = (await post("api/users", {})).slice(1).map((text) => text.trim().split(/\s+/)).map(([name, value]) => line(name, value,
      el("div", { class: "buttons left" }, button("Change role", name, "role", [{ ...ROLE, value }]),
        button("Set password", name, "password", [PASSWORD]), button("Remove", name, "remove"))));
    return [rows.length ? table(["User", "Role", "Actions"], rows) : el("p", {}, "There are no users yet besides each node's admin."),
      el("h2", {}, "Add a user"),
      form(fields([{ name: "name", label: "Name", required: true }, ROLE, PASSWORD]), (values) => change(`Add ${values.name}`, { ...values, action: "add" }))];
  });
}
