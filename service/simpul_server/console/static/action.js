// The button of an action, with its confirmation dialog.

import { html, useEffect, useLayoutEffect, useRef, useState } from "./vendor/htm-preact.js";
import { escaped } from "./escapes.js";
import { Problem } from "./parts.js";

/** The key press that opened a dialog must not answer it too. */
function ignoreHeldEnter(event) {
  if (event.repeat && event.key === "Enter") event.preventDefault();
}

/** An action may remove the row of its own button. The list then takes the focus, which would be lost. */
function moveFocusToList(button) {
  if (document.activeElement === button) button.closest("[role=region]")?.focus({ preventScroll: true });
}

/** A button with a confirmation dialog. `fields` are names and labels of required inputs, and `children` are other inputs; `run` gets
 * their values and returns a sentence. */
export function Action({ label, question, fields = [], children, danger = false, disabled = false, canConfirm = true, run, onDone }) {
  const button = useRef();
  const dialog = useRef();
  const [state, setState] = useState(null);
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
    const outcome = await run(values).then((done) => ({ done }), (error) => ({ error }));
    // The dialog may have been closed meanwhile.
    if (dialog.current?.open) setState(outcome);
    else onDone?.();
  };
  const onClose = () => {
    if (state.done || state.error) onDone?.();
    setState(null);
  };
  return html`<button ref=${button} type="button" class=${danger ? "danger" : ""} disabled=${disabled} onClick=${() => setState({})}>${label}</button>
    ${state && html`<dialog ref=${dialog} aria-label=${label} onClose=${onClose} onKeyDown=${ignoreHeldEnter}>
      <form onSubmit=${submit}>
        <p>${escaped(question)}</p>
        ${!state.done && fields.map(({ name, title, value = "", isLong }) => html`<label>${title}
          ${isLong ? html`<textarea name=${name} required rows="8" defaultValue=${value} />` : html`<input name=${name} required defaultValue=${value} />`}
        </label>`)}
        ${!state.done && children}
        <footer>
          <${Problem} error=${state.error} />
          ${state.done && html`<div role="status">${escaped(state.done)}</div>`}
          <menu>
            ${!state.done && html`<button class=${danger ? "danger" : "first"} disabled=${state.isBusy || !canConfirm}>${label}</button>`}
            <button type="button" class="back" onClick=${() => dialog.current.close()}>${state.done || state.isBusy ? "Close" : "Back"}</button>
          </menu>
        </footer>
      </form>
    </dialog>`}`;
}
