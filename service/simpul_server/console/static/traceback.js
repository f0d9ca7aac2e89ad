// A traceback that begins at the error, without the frames of Simpul's clients.

import { html } from "./vendor/htm-preact.js";
import { Whole } from "./parts.js";

const PYTHON_TITLE = /^(Exception Group )?Traceback \(most recent call last\):\n/;
const PYTHON_FRAME = /^ {2}File ".*\n(?:(?: {4}| {2}\[Previous line).*\n)*/gm;
const CAUSE = "The above exception was the direct cause of the following exception:";
const CONTEXT = "During handling of the above exception, another exception occurred:";
const PYTHON_LINK = new RegExp(`\n(${CAUSE}|${CONTEXT})\n\n`);
const LINK_TITLES = new Map([[CAUSE, "\nCaused by: "], [CONTEXT, "\nWhile handling: "]]);
const GROUP_DIVIDER = /^ +\+[-+]{10,}.*\n/m;
const GROUP_MARGIN = /^ +[|+] ?/gm;
const OWN_FRAME = /^ +(File|at) .*\/(((site|dist)-packages|node_modules|client)\/simpul|client\/js\/dist)\//;

const isUsersFrame = (frame) => !OWN_FRAME.test(frame.replaceAll("\\", "/"));

/** One Python exception: its text, then its frames from the innermost. */
function reversedException(text) {
  const frames = [...text.matchAll(PYTHON_FRAME)];
  if (!frames.length) return text.replace(PYTHON_TITLE, "");
  const error = text.slice(frames.at(-1).index + frames.at(-1)[0].length);
  const shown = frames.map(([frame]) => frame.replace(/^ +[~^]+\n/gm, "")).filter(isUsersFrame);
  return error + shown.toReversed().join("");
}

function reversedChain(text) {
  const parts = text.split(PYTHON_LINK).toReversed();
  return parts.map((part) => LINK_TITLES.get(part) ?? reversedException(part)).join("");
}

/** Only Python prints the error last. The text of other languages keeps its order. */
export function errorFirst(traceback) {
  const text = `${traceback.trimEnd()}\n`;
  if (GROUP_DIVIDER.test(text)) {
    const members = text.split(GROUP_DIVIDER).filter(Boolean);
    return members.map((member) => reversedChain(member.replace(GROUP_MARGIN, ""))).join("\n");
  }
  return text.match(PYTHON_FRAME) ? reversedChain(text) : text.split("\n").filter(isUsersFrame).join("\n");
}

export const Traceback = ({ text }) => html`<pre class="json" tabindex="0"><${Whole}>${errorFirst(text)}<//></pre>
  <details><summary>Original traceback, with Simpul's frames</summary><pre class="json lines" tabindex="0">${text}</pre></details>`;
