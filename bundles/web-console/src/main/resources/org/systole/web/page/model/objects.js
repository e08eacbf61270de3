// Objects of the configuration, as "systole TYPE show --output-as=json" prints them.

import { commandQuery, ON_CONFIGURATION } from "./queries.js";

/** The JSON output has numbers and booleans where the configuration has text. */
const asText = (element) =>
  Object.fromEntries(Object.entries(element).map(([name, value]) => [name, name === "children" ? value.map(asText) : String(value)]));

/** A query for the objects of a type, or for the one with this id. */
export function objects(type, ...id) {
  const { value, error } = commandQuery([type, "show", ...id], { depends: ON_CONFIGURATION });
  return { value: value && (value.results ?? []).map(asText), error };
}

export const children = (element, tag) => (element.children ?? []).filter((child) => !tag || child.tag === tag);

/** The attributes of an object, without its name. */
export const attributesOf = (element) =>
  Object.entries(element).filter(([name]) => !["tag", "id", "children", "element"].includes(name));

const isPlain = (set) => set.id && children(set, "rule").length === 0;

/** The values in an object's sets with this tag, except for those that a rule or a reference decides. */
export const pairs = (element, tag) => Object.fromEntries(children(element, tag).filter(isPlain)
  .flatMap((set) => children(set, "nvpair")).filter((pair) => pair.name).map((pair) => [pair.name, pair.value ?? ""]));

/** Whether a template, a rule or a reference sets parameters that `pairs` omits. */
export const inherits = (element) => Boolean(element.template) || !children(element, "instance_attributes").every(isPlain);

/** NAME=VALUE for each value that differs from its previous one. */
export const assignments = (values, previous = {}) =>
  Object.entries(values).filter(([name, value]) => value !== (previous[name] ?? "")).map(([name, value]) => `${name}=${value}`);
