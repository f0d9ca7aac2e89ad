// The button of an action, with its confirmation dialog.

import { html, useEffect, useLayoutEffect, useRef, useState } from "./vendor/htm-preact.js";
import { escaped } from "./escapes.js";
import { Problem } from "./parts.js";
import { DialogRequests } from "./request-ids.js";

const NAMED_MAX = 10;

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

async function attempt({ check, run, requests }, values) {
  await check?.({ isRepeat: requests.hasUnknownOutcome });
  return run(values, requests.beginAttempt());
}

/**
 * A button with a confirmation dialog. `fields` are names and labels of required inputs, and `children` are other inputs.
 * `run` gets their values and a `post` that is safe to repeat, and returns a sentence.
 * `check` runs before each attempt, and throws if the target is no longer the one that was shown.
 * Its `isRepeat` is true if an earlier attempt got no response, and so may have changed the target itself.
 * An open dialog keeps the `label`, `question`, `check` and `run` with which it was opened, whatever the page loads meanwhile.
 */
export function Action({ label, question, fields = [], children, danger = false, disabled = false, canConfirm = true, check, run, onDone }) {
  const button = useRef();
  const dialog = useRef();
  const asked = useRef();
  const [state, setState] = useState(null);
  const open = () => {
    asked.current = { label, question, check, run, requests: new DialogRequests() };
    setState({});
  };
  useLayoutEffect(() => () => moveFocusToList(button.current), []);
  useEffect(() => {
    if (!state) return;
    dialog.current.showModal();
    if (danger) dialog.current.querySelector("input, select, textarea, .back").focus();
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
        <p>${escaped(asked.current.question)}</p>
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
