// The Users screen.

import { commandQuery } from "../model/queries.js";
import { propose } from "../ui/action.js";
import { button } from "../ui/buttons.js";
import { loaded, table } from "../ui/elements.js";
import { form, openForm } from "../ui/form.js";
import { html } from "../ui/html.js";

export const title = "Users";
export const role = "administrator";

const ROLE = { name: "role", label: "Role", options: ["viewer", "operator", "administrator"] };
const PASSWORD = { name: "password", label: "Password", required: true, secret: true, description: "8 to 256 characters." };

const users = () => commandQuery(["user", "list"]);

function buttons({ name }) {
  const named = (label, press) => button(label, () => press(`${label}: ${name}`), { name: `${label}: ${name}` });
  const changeRole = (heading) => openForm(heading, () => ({
    editing: true,
    fields: [{ ...ROLE, value: users().value?.data.users.find((user) => user.name === name)?.role }],
    request: (values) => ({ title: heading, words: ["user", "role", name, values.role] }),
  }));
  const setPassword = (heading) => openForm(heading, () => ({
    fields: [PASSWORD],
    request: ({ password }) => ({ title: heading, words: ["user", "password", name], input: `${password}\n` }),
  }));
  return html`<div class="buttons left">${named("Change role", changeRole)}${named("Set password", setPassword)}
    ${named("Remove", (heading) => propose({ title: heading, words: ["user", "remove", name] }))}</div>`;
}

const list = ({ data }) => (data.users.length
  ? table(["User", "Role", "Actions"], data.users, (user) => [user.name, user.role, buttons(user)], { key: ({ name }) => name })
  : html`<p>There are no users yet besides each node's admin.</p>`);

export const view = () => html`${loaded(users(), list)}<h2>Add a user</h2>${form({
  key: "new user",
  fields: [{ name: "id", label: "Name", required: true }, ROLE, PASSWORD],
  request: (values) => ({ title: `Add ${values.id}`, words: ["user", "add", values.id, values.role], input: `${values.password}\n` }),
})}`;
