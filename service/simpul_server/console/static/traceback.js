// A traceback that begins at the error, without the frames of Simpul's clients.

import { html } from "./vendor/htm-preact.js";
import { escaped } from "./escapes.js";
import { Whole } from "./parts.js";

const PYTHON_TITLE = /^(Exception Group )?Traceback \(most recent call last\):\n/;
const PYTHON_FRAME = /^ {2}File ".*\n(?:(?: {4}| {2}\[Previous line).*\n)*/gm;
const PYTHON_STACK = new RegExp(`(?:${PYTHON_FRAME.source})+`, "m");
const JAVASCRIPT_FRAME = /^ {4}at .*:\d+\)?$/m;
const CAUSE = "The above exception was the direct cause of the following exception:";
const CONTEXT = "During handling of the above exception, another exception occurred:";
const PYTHON_LINK = new RegExp(`\n(${CAUSE}|${CONTEXT})\n\n`);
const LINK_TITLES = new Map([[CAUSE, "\nCaused by: "], [CONTEXT, "\nWhile handling: "]]);
const GROUP_DIVIDER = /^ +(?:\+-)?\+-{16}(?: \S+ |-{4})-{16}\n/m;
const GROUP_MARGIN = /^ +[|+] ?/gm;
const OWN_FRAME = /^ +(File|at) .*\/(((site|dist)-packages|node_modules|client)\/simpul|client\/js\/dist)\//;

const isUsersFrame = (frame) => !OWN_FRAME.test(frame.replaceAll("\\", "/"));

/** One Python exception: its text, then its frames from the innermost. */
function reversedException(text) {
  const body = text.replace(PYTHON_TITLE, "");
  const stack = PYTHON_STACK.exec(body);
  // Frames behind another title belong to a traceback that the error quotes.
  if (!stack || body.slice(0, stack.index).includes("Traceback (")) return body;
  const error = body.slice(stack.index + stack[0].length);
  const shown = stack[0].match(PYTHON_FRAME).map((frame) => frame.replace(/^ +[~^]+\n/gm, "")).filter(isUsersFrame);
  return error + shown.toReversed().join("");
}

function reversedChain(text) {
  const parts = text.split(PYTHON_LINK).toReversed();
  return parts.map((part) => LINK_TITLES.get(part) ?? reversedException(part)).join("");
}

/** Only Python prints the error last. The text of other languages keeps its order. */
export function errorFirst(traceback) {
  const text = `${traceback.trimEnd()}\n`;
  if (JAVASCRIPT_FRAME.test(text) && !PYTHON_TITLE.test(text)) return text.split("\n").filter(isUsersFrame).join("\n");
  if (GROUP_DIVIDER.test(text)) {
    const members = text.split(GROUP_DIVIDER).filter(Boolean);
    return members.map((member) => reversedChain(member.replace(GROUP_MARGIN, ""))).join("\n");
  }
  return reversedChain(text);
}

export const Traceback = ({ text }) => html`<pre class="json" tabindex="0"><${Whole}>${errorFirst(text)}<//></pre>
  <details><summary>Original traceback, with Simpul's frames</summary><pre class="json lines" tabindex="0">${escaped(text)}</pre></details>`;
