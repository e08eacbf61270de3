// Requests to the node, and the forms in which it takes commands.

import { session } from "./live.js";

/** The node has responded, and has done nothing. After any other error, it may have acted. */
export class Refusal extends Error {}

/** Sends a form. With an `upload`, that file is the body, and the values go into the address. */
export async function post(path, values = {}, { upload, timeout } = {}) {
  const form = new URLSearchParams(Object.entries(values).filter(([, value]) => value !== undefined));
  let response;
  let body;
  try {
    response = await fetch(upload ? `${path}?${form}` : path, {
      method: "POST",
      headers: { "X-Systole-Token": session.token },
      body: upload ?? form,
      signal: timeout && AbortSignal.timeout(timeout),
    });
    body = await response.json();
  } catch (cause) {
    throw new Error(`${session.node} has not responded.`, { cause });
  }
  if (!response.ok) throw new Refusal(body.error);
  return body;
}

/** The fields of command lines. Each line is the list of arguments that follow "systole". */
export const commandFields = (...lines) =>
  Object.fromEntries(lines.flatMap((line, row) => line.map((argument, column) => [`${row}.${column}`, argument])));

/** Why a command has failed, without the name of the program and the line of the batch, which the user has not typed. */
export const errorsOf = ({ status }) => (status.errors ?? [status.message]).join("\n").replaceAll(/^(systole: )?(Line \d+: )?/gm, "");
