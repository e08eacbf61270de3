// The forms that add and edit constraints. Each has its fields, and turns their values into "systole constraint" commands.

import { nodes, services } from "../model/live.js";
import { assignments, attributesOf, children } from "../model/objects.js";
import { kindOf } from "./sentences.js";

const SCORE = { name: "score", label: "Score", required: true, description: "INFINITY makes it mandatory; a number is a preference." };
const SIGNED_SCORE = { ...SCORE, value: "INFINITY", description: `${SCORE.description} A negative score keeps them apart.` };
const RELATION = { name: "relation", label: "Relation", options: ["prefers", "avoids"] };
const LOCATION_SCORE = {
  ...SCORE,
  description: "A resource runs on the node with the highest total score, and never on one whose total is negative."
    + " So 'avoids' keeps it away, unless other scores outweigh it. INFINITY outweighs any number.",
};
const KIND = { name: "kind", label: "Kind", options: ["Mandatory", "Optional", "Serialize"] };
const ACTIONS = ["start", "promote", "demote", "stop"];
const ROLES = ["Started", "Promoted"];

export const resources = (name, label, options = services()) => ({ name, label, required: true, options });

const signed = ({ relation, score }) => `${(relation === "avoids") === score.startsWith("-") ? "" : "-"}${score.replace(/^[+-]/, "")}`;
const unsigned = (score) => ({ relation: score.startsWith("-") ? "avoids" : "prefers", score: score.replace(/^[+-]/, "") });

// `read` gives the values of the fields for a constraint, and `attributes` the constraint's attributes for such values.
const LOCATION = {
  fields: () => [resources("rsc", "Resource"), RELATION,
    { name: "node", label: "Node", options: nodes().map(({ name }) => name) }, { ...LOCATION_SCORE, value: "100" }],
  command: ({ rsc, relation, node, score }) => ["location", rsc, relation, `${node}=${score}`],
  read: (constraint) => ({ ...constraint, ...unsigned(constraint.score ?? "0") }),
  attributes: (values) => ({ rsc: values.rsc, node: values.node, score: signed(values) }),
};

const RULE = {
  fields: () => [resources("rsc", "Resource"), RELATION, { ...LOCATION_SCORE, value: "INFINITY" },
    { name: "expression", label: "Nodes where", required: true, description: "Such as: not_defined pingd or pingd lt 1" }],
  command: (values, options = []) => ["location", values.rsc, "rule", ...options, `score=${signed(values)}`, values.expression],
};

const COLOCATION = {
  fields: () => [resources("rsc", "Resource"), resources("with-rsc", "Runs with"), { name: "with-rsc-role", label: "In the role", options: ROLES }, SIGNED_SCORE],
  command: (values) => ["colocation", values.rsc, "with", values["with-rsc-role"], values["with-rsc"], `score=${values.score}`],
  read: (constraint) => ({ "with-rsc-role": "Started", score: "0", ...constraint }),
};

const ORDER = {
  fields: () => [resources("first", "First"), { name: "first-action", label: "First action", options: ACTIONS }, resources("then", "Then"),
    { name: "then-action", label: "Then action", options: ACTIONS }, KIND],
  command: (values) => ["order", values["first-action"], values.first, "then", values["then-action"], values.then, `kind=${values.kind}`],
  read: (constraint) => ({ "first-action": "start", "then-action": constraint["first-action"] ?? "start", ...constraint, kind: kindOf(constraint) }),
};

export const CONSTRAINT_FORMS = { "Add location": LOCATION, "Add location rule": RULE, "Add colocation": COLOCATION, "Add order": ORDER };

const hasOnly = (element, names) => attributesOf(element).every(([name]) => names.includes(name));
const word = (text) => (text.includes('"') || /^[()]$/.test(text) ? undefined : /^[^\s()]+$/.test(text) ? text : `"${text}"`);
const joined = (parts, joint) => (parts.length === 0 || parts.includes(undefined) ? undefined : parts.join(joint));

/** A part of a rule as the command takes it; undefined if the command cannot express it. */
function expression(element) {
  const { tag, attribute, operation, type, value, start, end } = element;
  if (tag === "rule") {
    const parts = children(element).map((child) => (child.tag === "rule" ? joined(["(", expression(child), ")"], " ") : expression(child)));
    return joined(parts, ` ${element["boolean-op"] ?? "and"} `);
  }
  if (tag === "expression" && hasOnly(element, ["attribute", "operation", "type", "value"])) {
    return joined(value === undefined ? [operation, word(attribute)] : [word(attribute), operation, ...(type ? [type] : []), word(value)], " ");
  }
  if (operation === "date_spec") return joined(["date-spec", ...children(element).flatMap(attributesOf).map((pair) => word(pair.join("=")))], " ");
  if (tag !== "date_expression" || children(element).length > 0) return undefined;
  const dates = operation === "in_range" ? [start, "to", end] : [operation === "lt" ? end : start];
  return joined(["date", operation, ...dates.map((date) => date && word(date))], " ");
}

const filled = (fields, values) => fields.map((field) => ({ ...field, value: values[field.name] }));

/** A rule cannot be updated in place, so one change deletes the constraint and creates it again under its name. */
function ruleEditor(constraint) {
  const [rule, ...others] = children(constraint);
  const text = rule?.tag === "rule" && rule.score && others.length === 0 && expression(rule);
  if (!text || !hasOnly(constraint, ["rsc", "resource-discovery"]) || !hasOnly(rule, ["score", "role", "boolean-op"])) return undefined;
  const options = assignments({ "constraint-id": constraint.id, "resource-discovery": constraint["resource-discovery"] ?? "", role: rule.role ?? "" });
  return {
    fields: filled(RULE.fields(), { rsc: constraint.rsc, ...unsigned(rule.score), expression: text }),
    lines: (values) => [["constraint", "delete", constraint.id], ["constraint", ...RULE.command(values, options)]],
  };
}

/** Updates only the attributes that the user changed, so that those without a field stay. */
function attributeEditor(constraint, { fields, read, attributes = (values) => values }, shown = () => true) {
  const initial = read(constraint);
  return {
    fields: filled(fields().filter(shown), initial),
    lines: (values) => {
      const before = attributes(initial);
      const after = attributes({ ...initial, ...values });
      const changed = Object.fromEntries(Object.entries(after).filter(([name, value]) => value !== before[name]));
      // Without a then-action, an order repeats its first action; and it has a kind or a score, not both.
      if (changed["first-action"]) changed["then-action"] = after["then-action"];
      const removed = changed.kind && constraint.score ? ["score="] : [];
      return Object.keys(changed).length ? [["constraint", "update", constraint.id, ...assignments(changed), ...removed]] : [];
    },
  };
}

/** The fields and the commands that edit a constraint; undefined if only the Configuration screen can. */
export function editorOf(constraint) {
  const { tag, rsc, first, node } = constraint;
  if (tag === "rsc_location") return node ? attributeEditor(constraint, LOCATION, ({ name }) => rsc || name !== "rsc") : ruleEditor(constraint);
  if (tag === "rsc_colocation") return attributeEditor(constraint, COLOCATION, ({ name }) => rsc || name === "score");
  return tag === "rsc_order" ? attributeEditor(constraint, ORDER, ({ name }) => first || name === "kind") : undefined;
}
