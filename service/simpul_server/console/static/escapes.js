// Makes the control characters in users' texts visible, as `terminal_text.py` does for the command line.

/** Control characters other than tab and line feed, and the characters that reorder text. */
const CONTROL = /[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g;

const hexOf = (character, digits) => character.charCodeAt(0).toString(16).padStart(digits, "0");
const jsonEscapeOf = (character) => `\\u${hexOf(character, 4)}`;

function escapeOf(character) {
  if (character === "\r") return "\\r";
  return character <= "\xff" ? `\\x${hexOf(character, 2)}` : jsonEscapeOf(character);
}

/** A value that is not a string, such as markup, is returned unchanged. */
export const escaped = (text) => (typeof text === "string" ? text.replaceAll("\r\n", "\n").replace(CONTROL, escapeOf) : text);

/** The result is JSON with the same meaning. */
export const escapedJson = (json) => json.replace(CONTROL, jsonEscapeOf);

/** White space at either end of a name, and characters without width. */
const HIDDEN = /^\s+|\s+$|[\xad\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff]/g;

/** A name that cannot be taken for another one which differs only in invisible characters. */
export function visibleName(name) {
  const marksOf = (characters) => [...characters].map((character) => (character === " " ? "␣" : escapeOf(character))).join("");
  return typeof name === "string" ? escaped(name.replace(HIDDEN, marksOf)) : name;
}

/** A sentence about a typed name that has such characters, as after a paste. Nothing for any other name. */
export function doubtAbout(name) {
  const plain = name.replace(HIDDEN, "");
  return plain === name ? undefined : `“${visibleName(name)}” is not “${escaped(plain)}”: white space and invisible characters are part of a name.`;
}
