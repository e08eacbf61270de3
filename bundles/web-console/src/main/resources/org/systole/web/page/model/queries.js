// What a view needs beside the streamed parts. It names a query on every render. The query is loaded again whenever the
// node reports a change, and is forgotten when no view names it, so nothing outdated can be shown later.

import { configurationVersion, sessionEvents, stream } from "./live.js";
import { redraw } from "./redraw.js";
import { commandFields, errorsOf, post, Refusal } from "./requests.js";

const MIN_PAUSE = 300;
const MAX_PAUSE = 5000;
const RETRY = 3000;
const entries = new Map();

for (const event of ["user", "role"]) sessionEvents.addEventListener(event, () => entries.clear());

/** Values of `depends`, for results that change less often than the cluster, or without a report. */
export const NEVER = () => [];
export const ON_CONFIGURATION = () => [configurationVersion()];
export const CONTINUOUSLY = () => [stream.messages];

/**
 * Returns `value` and `error`, which are both undefined at first, and the values that were `asked` for that result.
 * With a `key`, the last result stays while one for other values is loaded.
 */
export function query(path, values = {}, { depends = () => [stream.changes], key } = {}) {
  const name = key ?? `${path}?${new URLSearchParams(values)}`;
  if (!entries.has(name)) entries.set(name, {});
  return Object.assign(entries.get(name), { path, values, wanted: [...depends(), ...Object.values(values)], shown: true });
}

/** The JSON output of a command that changes nothing, and its `command` line. */
export function commandQuery(words, options) {
  const { value, error } = query("api/command", commandFields(words), options);
  if (value && value.result.status.code !== 0 && !options?.anyStatus) return { command: value.command, error: errorsOf(value.result) };
  return { command: value?.command, value: value?.result, error };
}

async function load(entry) {
  const { path, values, wanted } = entry;
  const began = performance.now();
  entry.busy = true;
  try {
    Object.assign(entry, { value: await post(path, values), error: undefined, asked: values, loaded: wanted });
  } catch (error) {
    Object.assign(entry, { error: error.message, loaded: undefined }, error instanceof Refusal && { value: undefined });
  }
  redraw();
  // The cluster may need the node's time more than this page does.
  const pause = entry.error ? RETRY : Math.min(MAX_PAUSE, Math.max(MIN_PAUSE, 3 * (performance.now() - began)));
  setTimeout(() => {
    entry.busy = false;
    if (isDue(entry)) redraw();
  }, pause);
}

const isDue = ({ wanted, loaded }) => !loaded || wanted.some((value, i) => value !== loaded[i]);

/** Call it after each render. */
export function refreshQueries() {
  for (const [name, entry] of entries) {
    if (!entry.shown) entries.delete(name);
    else if (!entry.busy && isDue(entry)) load(entry);
    entry.shown = false;
  }
}
