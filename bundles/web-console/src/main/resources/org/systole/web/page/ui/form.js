// Every form, from the declarations of its fields.
//
// A field has a `name`, and may have a `label`, a `description`, a `default`, and its current `value` in the cluster. It may
// be `required`, `secret`, `sensitive` (shown, but never stored in the browser) or `folded` away. `choices` are suggestions,
// and `options` are the only values. `parameter` is its name in the node's errors, if that differs.
//
// A field shows what the user has typed, or else its current value. So a colleague's change appears at once, and a form
// changes only the fields that its user has touched.

import { preview } from "../model/actions.js";
import { discardDraft, draft, setDraft, showsDraft } from "../model/drafts.js";
import { errorsOf } from "../model/requests.js";
import { propose } from "./action.js";
import { permits } from "./buttons.js";
import { openDialog, previousDialog } from "./dialog.js";
import { chip, long, options, problem } from "./elements.js";
import { html, live, nothing, repeat } from "./html.js";

const REMOVED = null; // the draft of a secret that is to be removed
const HIDDEN = ["***", "lrm://"];

// An agent's parameter may hold a password in a URL or among options, so the browser stores only a plain word or path.
const PLAIN = /^[\w./-]*$/;

const checkOf = (key) => `check of ${key}`;
const isSecret = (field) => field.secret || HIDDEN.includes(field.value);
const hasStoredSecret = (field) => isSecret(field) && Boolean(field.value);
const initial = (field) => field.value ?? field.options?.[0] ?? "";

function valueOf(field, typed) {
  if (typed === REMOVED) return "";
  if (typed === undefined || (typed === "" && hasStoredSecret(field))) return initial(field);
  return isSecret(field) ? typed : typed.trim();
}

/** The value of each field, by name. */
export function valuesOf(key, fields) {
  const typed = draft(key);
  return Object.fromEntries(fields.map((field) => [field.name, valueOf(field, typed[field.name])]));
}

/** Fields for declared parameters and for any others that are set. Those that are not required, set or `common` are folded. */
export function parameterFields(declared, current = {}, common = []) {
  const undeclared = Object.keys(current).filter((name) => !declared.some((parameter) => parameter.name === name)).map((name) => ({ name }));
  return [...declared, ...undeclared].map((parameter) => ({
    ...parameter,
    parameter: parameter.name,
    label: parameter.name,
    name: `parameter ${parameter.name}`,
    value: current[parameter.name],
    folded: !parameter.required && !(parameter.name in current) && !common.includes(parameter.name),
  }));
}

/** The `arguments` that change the fields of `parameterFields`, and the names of the `secrets` among them, with their `option`. */
export function parameterChanges(fields, values) {
  const changed = fields.filter((field) => values[field.name] !== initial(field));
  const secrets = changed.filter((field) => isSecret(field) && values[field.name]).map((field) => field.parameter);
  return { arguments: changed.map((field) => `${field.parameter}=${values[field.name]}`), secrets, option: secrets.length ? ["--store-secrets"] : [] };
}

function control(key, field, id, invalid) {
  const typed = draft(key)[field.name];
  const set = (value) => {
    const secret = isSecret(field) || field.sensitive || (field.parameter && !PLAIN.test(value));
    setDraft(key, { [field.name]: value }, { secret });
    discardDraft(checkOf(key));
  };
  const oninput = (event) => set(event.target.value);
  const link = (label, value) => html`<button type="button" class="small" aria-label="${label} ${field.label ?? field.name}" @click=${() => set(value)}>${label}</button>`;
  if (hasStoredSecret(field) && typeof typed !== "string") {
    return html`<div class="secret" id=${id}>${typed === REMOVED ? html`${chip("will be removed", "bad")}${link("Keep", undefined)}`
      : html`${chip("set", "good")}${link("Replace", "")}${field.required ? nothing : link("Remove", REMOVED)}`}</div>`;
  }
  if (field.options) {
    return html`<select id=${id} ?required=${field.required} aria-describedby="${id}-help" aria-invalid=${invalid} @input=${oninput}
      >${options(field.options, typed ?? initial(field))}</select>`;
  }
  return html`
    <input id=${id} type=${isSecret(field) ? "password" : "text"} ?required=${field.required && !hasStoredSecret(field)}
      placeholder=${hasStoredSecret(field) ? "unchanged" : field.default || nothing} list=${field.choices?.length ? `${id}-choices` : nothing}
      autocomplete=${isSecret(field) ? "new-password" : "off"} autocapitalize="none" spellcheck="false"
      aria-describedby="${id}-help" aria-invalid=${invalid} .value=${live(typed ?? initial(field))} @input=${oninput}>
    <datalist id="${id}-choices">${field.choices?.map((value) => html`<option value=${value}></option>`)}</datalist>`;
}

function fieldView(key, field, errors, editing) {
  const id = encodeURIComponent(`${key} ${field.name}`);
  const typed = draft(key)[field.name];
  const replaced = editing && field.value && !isSecret(field) && typed !== undefined && typed !== field.value;
  return html`
    <div class="field">
      <label for=${id}>${field.label ?? field.name}${field.required ? html`<span class="quiet"> (required)</span>` : nothing}</label>
      ${control(key, field, id, errors.length ? "true" : nothing)}
      <div id="${id}-help">
        ${errors.map(({ message }) => problem(message))}
        ${replaced ? html`<p class="quiet">Current value: ${long(field.value, 100)}</p>` : nothing}
        <p class="quiet">${long(field.description ?? "", 220)}</p>
      </div>
    </div>`;
}

/** The dry run comes first, so that a mistake is shown in the form. */
async function submit(key, request) {
  const setCheck = (check) => setDraft(checkOf(key), { busy: undefined, invalid: undefined, error: undefined, ...check }, { secret: true });
  const submitted = JSON.stringify(draft(key));
  const isCurrent = () => JSON.stringify(draft(key)) === submitted;
  setCheck({ busy: true });
  try {
    const previewed = await preview(request);
    const { result } = previewed;
    const isShown = isCurrent() && document.getElementById(encodeURIComponent(key));
    setCheck(result.status.code === 0 || !isShown ? {} : { invalid: result.data?.invalid, error: errorsOf(result) });
    if (result.status.code === 0 && isShown) propose({ ...request, done: () => isCurrent() && discardDraft(key) }, previewed);
  } catch (error) {
    setCheck({ error: error.message });
  }
}

/**
 * `request` turns the values into a request of ui/action.js, or into nothing if they change nothing. `key` names the draft.
 * With `editing`, the fields' values are those of an existing object.
 */
export function form({ key, fields, request, editing = false, role = "administrator", cancel }) {
  showsDraft(key);
  const { busy, invalid = [], error } = draft(checkOf(key));
  const errorsAt = (field) => invalid.filter(({ parameter }) => parameter === (field.parameter ?? field.name));
  const placed = invalid.length > 0 && invalid.every((each) => fields.some((field) => errorsAt(field).includes(each)));
  const group = (some) => html`<div class="fields">${repeat(some, ({ name }) => name, (field) => fieldView(key, field, errorsAt(field), editing))}</div>`;
  const folded = fields.filter((field) => field.folded);
  const typed = draft(key);
  const onsubmit = (event) => {
    event.preventDefault();
    if (busy) return; // a disabled button would lose the focus
    const wanted = request(valuesOf(key, fields));
    if (wanted) submit(key, wanted);
    else setDraft(checkOf(key), { error: "Nothing has been changed." }, { secret: true });
  };
  const discard = () => {
    discardDraft(key);
    discardDraft(checkOf(key));
    cancel?.();
  };
  return html`
    <form id=${encodeURIComponent(key)} @submit=${onsubmit}>
      ${group(fields.filter((field) => !field.folded))}
      ${folded.length ? html`<details ?open=${folded.some((field) => field.name in typed || errorsAt(field).length)}>
        <summary>Other parameters (${folded.length})</summary>${group(folded)}</details>` : nothing}
      ${problem(placed ? "Correct the marked fields." : error)}
      <div class="buttons left">
        <button class="main" ?disabled=${!permits(role)} aria-disabled=${busy ?? nothing}
          title=${permits(role) ? nothing : `Requires the role ${role}`}>Preview</button>
        <button type="button" @click=${discard}>${cancel ? "Cancel" : "Clear"}</button>
      </div>
    </form>`;
}

/** A form inside a dialog, whose title names its draft. */
export const dialogForm = (title, declaration) => form({ key: title, cancel: previousDialog, ...declaration });

/** Opens a dialog with the form that `declare` returns on each render. */
export const openForm = (title, declare) => openDialog(title, () => dialogForm(title, declare()));

/** The request that applies lines of "systole batch" as one change. */
export const batch = (title, lines, more) => ({ title, batch: lines, reason: title, ...more });
