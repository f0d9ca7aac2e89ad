// The button of an action, with its confirmation dialog.

import { html, useEffect, useLayoutEffect, useRef, useState } from "./vendor/htm-preact.js";
import { Refusal } from "./api.js";
import { doubtAbout, escaped } from "./escapes.js";
import { Problem, count } from "./parts.js";
import { DialogRequests } from "./request-ids.js";

const NAMED_MAX = 10;
// A list that keeps growing could otherwise never be removed.
const GROWTH_TOLERATED = 1.1;

/** The first texts, for a sentence of a dialog. */
export function listed(texts, separator) {
  const hidden = texts.length - NAMED_MAX;
  return texts.slice(0, NAMED_MAX).join(separator) + (hidden > 0 ? `${separator}${hidden} more` : "");
}

/** The key press that opened a dialog must not answer it too. */
function ignoreHeldEnter(event) {
  if (event.repeat && event.key === "Enter") event.preventDefault();
}

/** An action may remove the row of its own button. The list then takes the focus, which would be lost. */
function moveFocusToList(button) {
  if (document.activeElement === button) button.closest("[role=region]")?.focus({ preventScroll: true });
}

const askAgain = (detail, action) => new Refusal({ title: "Nothing was changed yet.", detail, action }, 409);

/** Throws once for each name that is probably mistyped. */
function questionNames(asked, values) {
  for (const { name } of asked.fields.filter((field) => !field.isLong && !field.isProse)) {
    const doubt = doubtAbout(values[name]);
    if (!doubt || asked.questioned.has(values[name])) continue;
    asked.questioned.add(values[name]);
    throw askAgain(doubt, "Correct it, or confirm again to use it as it is.");
  }
}

/** Throws if there are clearly more than the dialog has asked about. It then asks about the new number. */
async function countAgain(asked) {
  const before = asked.total;
  asked.total = Math.max(await asked.recount(), before);
  if (asked.total > before * GROWTH_TOLERATED) throw askAgain(`There are ${count(asked.total)} now, and not ${count(before)}.`, "Confirm again to include them.");
}

async function attempt(asked, values) {
  const { check, recount, run, requests } = asked;
  questionNames(asked, values);
  await check?.({ isRepeat: requests.hasUnknownOutcome });
  if (recount && !requests.hasUnknownOutcome) await countAgain(asked);
  return run(values, requests.beginAttempt(), asked.total);
}

const questionOf = ({ question, total }) => (typeof question === "function" ? question(total) : question);

/**
 * A button with a confirmation dialog. `fields` are names and labels of required inputs, which take names unless they are `isLong` or `isProse`.
 * `children` are other inputs.
 * `run` gets their values and a `post` that is safe to repeat, and returns a sentence.
 * `check` runs before each attempt, and throws if the target is no longer the one that was shown.
 * Its `isRepeat` is true if an earlier attempt got no response, and so may have changed the target itself.
 * For a removal of many, `total` is the page's count, and `recount` returns the present one. `question` is then a function of
 * the count, and `run` gets the count as its third argument.
 * An open dialog keeps the `label`, `question`, `check` and `run` with which it was opened, whatever the page loads meanwhile.
 */
export function Action({ label, question, fields = [], children, danger = false, disabled = false, canConfirm = true, total, recount, check, run, onDone }) {
  const button = useRef();
  const dialog = useRef();
  const asked = useRef();
  const [state, setState] = useState(null);
  const open = () => {
    asked.current = { label, question, fields, total, recount, check, run, questioned: new Set(), requests: new DialogRequests() };
    setState({});
  };
  useLayoutEffect(() => () => moveFocusToList(button.current), []);
  useEffect(() => {
    if (!state) return;
    dialog.current.showModal();
    if (danger) dialog.current.querySelector("input:not([type=checkbox]), select, textarea, .back").focus();
  }, [state !== null]);
  const submit = async (event) => {
    event.preventDefault();
    const values = Object.fromEntries(new FormData(event.target));
    setState({ isBusy: true });
    const outcome = await attempt(asked.current, values).then((done) => ({ done }), (error) => ({ error }));
    // The dialog may have been closed meanwhile.
    if (dialog.current?.open) setState(outcome);
    else onDone?.();
  };
  const onClose = () => {
    if (state.done || state.error) onDone?.();
    setState(null);
  };
  return html`<button ref=${button} type="button" class=${danger ? "danger" : ""} disabled=${disabled} onClick=${open}>${label}</button>
    ${state && html`<dialog ref=${dialog} aria-label=${asked.current.label} onClose=${onClose} onKeyDown=${ignoreHeldEnter}>
      <form onSubmit=${submit}>
        <p>${escaped(questionOf(asked.current))}</p>
        ${!state.done && fields.map(({ name, title, value = "", isLong }) => html`<label>${title}
          ${isLong ? html`<textarea name=${name} required rows="8" defaultValue=${value} />` : html`<input name=${name} required defaultValue=${value} />`}
        </label>`)}
        ${!state.done && children}
        <footer>
          <${Problem} error=${state.error} />
          ${state.done && html`<div role="status">${escaped(state.done)}</div>`}
          <menu>
            ${!state.done && html`<button class=${danger ? "danger" : "first"} disabled=${state.isBusy || !canConfirm}>${asked.current.label}</button>`}
            <button type="button" class="back" onClick=${() => dialog.current.close()}>${state.done || state.isBusy ? "Close" : "Back"}</button>
          </menu>
        </footer>
      </form>
    </dialog>`}`;
}
