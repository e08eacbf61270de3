// Constraints in words. A constraint is an object of "systole constraint show --output-as=json".

import { attributesOf, children } from "../model/objects.js";

const COMPARISONS = { eq: "is", ne: "is not", lt: "is below", lte: "is at most", gt: "is above", gte: "is at least" };
const DONE = { start: "starts", stop: "stops", promote: "is promoted", demote: "is demoted" };

const isNegative = (score) => score.startsWith("-");
const isInfinite = (score) => /INFINITY/i.test(score) || Math.abs(Number(score)) >= 1e6;
const scored = (score) => (isInfinite(score) ? "" : ` (score ${score})`);
const inRole = (name, role) => (role && role !== "Started" ? `${name} (${role.toLowerCase()})` : name);

/** The kind of an order, which older configurations give as a score. */
export const kindOf = (order) => order.kind ?? (order.score === "0" ? "Optional" : "Mandatory");

function condition(part) {
  const { tag, attribute, operation, value, start, end } = part;
  if (part["id-ref"]) return `the rule ${part["id-ref"]} applies`;
  if (tag === "rule") return `(${conditions(part)})`;
  if (tag === "date_expression") {
    const details = children(part).flatMap(attributesOf).map((pair) => pair.join(" ")).join(", ");
    if (operation === "date_spec") return `the time matches ${details}`;
    return `it is ${[start && `after ${start}`, end && `before ${end}`, details && `within ${details}`].filter(Boolean).join(" and ")}`;
  }
  const subject = attribute === "#uname" ? "the node" : attribute;
  if (!COMPARISONS[operation]) return `${subject} is ${operation === "defined" ? "set" : "not set"}`;
  return `${subject} ${COMPARISONS[operation]} ${part["value-source"] && part["value-source"] !== "literal" ? "the value of " : ""}${value}`;
}

const conditions = (rule) => (rule["id-ref"] ? condition(rule) : children(rule).map(condition).join(` ${rule["boolean-op"] ?? "and"} `) || "always");

function set(members, verb) {
  const names = children(members, "resource_ref").map(({ id }) => id);
  const list = members["id-ref"] ? `the set ${members["id-ref"]}` : names.join(members["require-all"] === "false" ? " or " : ", ");
  const notes = [verb, members.role?.toLowerCase(), members.sequential === "false" && "independently"].filter(Boolean);
  return notes.length ? `${list} (${notes.join(", ")})` : list;
}

const sets = (constraint, joint) => children(constraint, "resource_set").map((members) => set(members, members.action)).join(joint);
const subjectOf = (constraint) => constraint.rsc ?? (constraint["rsc-pattern"] ? `Each resource that matches ${constraint["rsc-pattern"]}` : `Each of ${sets(constraint, ", ")}`);

function preference(score, place) {
  if (isNegative(score)) return isInfinite(score) ? `never runs on ${place}` : `does not run on ${place}, unless other scores outweigh ${score}`;
  return `${isInfinite(score) ? "always " : ""}prefers ${place}${scored(score)}`;
}

function location(constraint) {
  const subject = (role) => inRole(subjectOf(constraint), role ?? constraint.role);
  if (constraint.node) return `${subject()} ${preference(constraint.score ?? "0", constraint.node)}.`;
  return children(constraint, "rule").map((rule) => {
    const place = `nodes where ${conditions(rule)}`;
    if (rule["id-ref"]) return `${subject()} is placed by the rule ${rule["id-ref"]}.`;
    return `${subject(rule.role)} ${rule.score ? preference(rule.score, place) : `prefers ${place}, by their attribute ${rule["score-attribute"]}`}.`;
  }).join(" ");
}

function colocation(constraint) {
  const score = constraint.score ?? "0";
  const verb = isInfinite(score) ? "must" : "should";
  const where = constraint["node-attribute"] ? `, judged by the node attribute ${constraint["node-attribute"]}` : "";
  return constraint.rsc
    ? `${inRole(constraint.rsc, constraint["rsc-role"])} ${verb} ${isNegative(score) ? "not " : ""}run with ${inRole(constraint["with-rsc"], constraint["with-rsc-role"])}${where}${scored(score)}.`
    : `${sets(constraint, " and ")} ${verb} run ${isNegative(score) ? "apart" : "together"}${where}${scored(score)}.`;
}

function order(constraint) {
  const kind = kindOf(constraint);
  const before = constraint["first-action"] ?? "start";
  const after = constraint["then-action"] ?? before;
  const notes = `${kind === "Optional" ? ", if both happen together" : ""}${constraint.symmetrical === "false" ? "; the reverse order does not apply" : ""}.`;
  if (kind === "Serialize") return `The actions of ${constraint.first ? `${constraint.first} and ${constraint.then}` : sets(constraint, " and ")} never overlap.`;
  return constraint.first
    ? `${constraint.then} ${DONE[after] ?? after} after ${constraint.first} ${DONE[before] ?? before}${notes}`
    : `In this order: ${sets(constraint, ", then ")}${notes}`;
}

const ticket = (constraint) =>
  `${inRole(subjectOf(constraint), constraint["rsc-role"])} needs the ticket ${constraint.ticket}; on its loss: ${constraint["loss-policy"] ?? "stop"}.`;

const KINDS = { rsc_location: location, rsc_colocation: colocation, rsc_order: order, rsc_ticket: ticket };

export const sentence = (constraint) => KINDS[constraint.tag]?.(constraint) ?? constraint.tag;
