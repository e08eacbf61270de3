// Form fields, and the batch of commands that a form submits.

import { el, long, quoted } from "./dom.js";
import { post, propose } from "./orders.js";

let lastId = 0;

/** A labelled input. `choices` are suggestions, and `options` are the only values. */
export function field({ name, label = name, help = "", required = false, secret = false, fallback = "", value = "", choices = [], options }) {
  const id = `field-${++lastId}`;
  const common = { id, name, required, "aria-describedby": `${id}-help` };
  const input = options
    ? el("select", common, (value && !options.includes(value) ? [value, ...options] : options).map((option) => el("option", { selected: option === value }, option)))
    : el("input", {
      ...common, value, type: secret ? "password" : "text", placeholder: fallback, list: choices.length > 0 && `${id}-choices`,
      autocomplete: secret ? "new-password" : "off", autocapitalize: "none", spellcheck: "false",
    });
  return el("div", { class: "field" },
    el("label", { for: id }, label, required ? el("span", { class: "quiet" }, " (required)") : ""), input,
    el("datalist", { id: `${id}-choices` }, choices.map((choice) => el("option", { value: choice }))),
    el("p", { id: `${id}-help`, class: "quiet" }, long(help, 220)));
}

export const fields = (descriptions) => el("div", { class: "fields" }, descriptions.map(field));

/** The values of the inputs inside an element, by name. Spaces around a password are kept. */
export const valuesOf = (container) => Object.fromEntries([...container.querySelectorAll("[name]")]
  .map((input) => [input.name, input.type === "password" ? input.value : input.value.trim()]));

/** A form with a Preview button. */
export function form(content, submit) {
  const onsubmit = (event) => {
    event.preventDefault();
    submit(valuesOf(event.target));
  };
  return el("form", { onsubmit }, content, el("div", { class: "buttons left" }, el("button", { class: "main" }, "Preview")));
}

/** The fields of an agent's parameters. Those that are neither required, set nor `common` are folded away. */
export function parameterFields(parameters, common = []) {
  const isShown = (parameter) => parameter.required || parameter.value || common.includes(parameter.name);
  const others = parameters.filter((parameter) => !isShown(parameter));
  return el("div", {}, fields(parameters.filter(isShown)),
    others.length ? el("details", {}, el("summary", {}, `Other parameters (${others.length})`), fields(others)) : "");
}

/** NAME=VALUE for each value that differs from its previous one. */
export const assignments = (values, previous = {}) => Object.entries(values)
  .filter(([name, value]) => value !== (previous[name] ?? "")).map(([name, value]) => `${name}=${value}`);

/**
 * Previews commands as one change. Each command is a list of arguments. The values of secret `parameters` go to the secret
 * store. They, and the secrets that the node finds, are masked on the screen.
 */
export function proposeBatch(title, commands, { parameters = [], done } = {}) {
  const secretIn = (argument) => parameters.find(({ secret, name }) => secret && argument.startsWith(`${name}=`) && argument !== `${name}=`);
  const hidden = (argument) => (secretIn(argument) ? `${secretIn(argument).name}=***` : argument);
  const complete = commands.map((command) => (command.some(secretIn) ? [...command, "--store-secrets"] : command));
  const text = (lines) => lines.map((command) => command.map(quoted).join(" ")).join("\n");
  const shown = async (options) => {
    const masked = text(await Promise.all(complete.map((command) => post("api/masked", { ...command.map(hidden) }))));
    return commands.length === 1 ? `systole ${masked}${options}` : 'systole batch' + `${options} <<'END'\n${masked}\nEND`;
  };
  return propose(title, "api/batch", { text: text(complete), reason: title }, { shown, done });
}

/** Fills an element with what an asynchronous function returns, or with its error. */
export async function load(container, produce) {
  const waiting = el("p", { class: "quiet" }, "Loading…");
  container.replaceChildren(waiting);
  try {
    waiting.replaceWith(...await produce());
  } catch (error) {
    waiting.replaceWith(el("p", { class: "problem", role: "alert" }, error.message));
  }
}
