// Code blocks: syntax colours and the copy button.

import hljs from "../vendor/highlight.js";
import { element } from "./dom.js";

/** A command of a `console` block: a line with `$ `, and the lines with `> ` that continue it. */
const COMMAND = /(^\$ .*(?:\n>(?: .*)?$)*)/m;
const FEEDBACK_MS = 2000;

const withoutPrompts = (command) => command.replace(/^[$>] ?/gm, "");

function coloured(text, language) {
  const span = element("span", {}, text);
  if (hljs.getLanguage(language)) span.innerHTML = hljs.highlight(text, { language }).value;
  return span;
}

function colouredCommand(command) {
  const span = coloured(withoutPrompts(command), "sh");
  const prompt = (sign) => `<span class="prompt">${sign} </span>`;
  span.innerHTML = prompt("$") + span.innerHTML.replaceAll("\n", `\n${prompt("&gt;")}`);
  return span;
}

export function decorateCode(code) {
  const language = code.className.replace("language-", "");
  let text = code.textContent.trimEnd();
  if (language === "console") {
    const parts = text.split(COMMAND);
    code.replaceChildren(
      ...parts.map((part) => (COMMAND.test(part) ? colouredCommand(part) : element("samp", {}, part))),
    );
    text = parts
      .filter((part) => COMMAND.test(part))
      .map(withoutPrompts)
      .join("\n");
  } else {
    code.replaceChildren(coloured(text, language));
  }
  const block = code.parentElement;
  block.tabIndex = 0; // so that the keyboard can scroll long lines
  const bar = element("div", {}, language, language === "output" ? "" : copyButton(text));
  const frame = element("div", { class: "code" }, bar);
  block.replaceWith(frame);
  frame.append(block);
}

function copyButton(text) {
  const button = element("button", { "aria-live": "polite" }, "Copy");
  button.addEventListener("click", () => {
    button.textContent = copy(text) ? "Copied" : "The browser refused to copy. Select the text instead";
    button.focus({ preventScroll: true });
    setTimeout(() => (button.textContent = "Copy"), FEEDBACK_MS);
  });
  return button;
}

/** Uses execCommand, because `navigator.clipboard` exists only with HTTPS or on localhost. */
function copy(text) {
  const field = element("textarea", { class: "clipboard", readonly: "" }, text);
  document.body.append(field);
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  return isCopied;
}
