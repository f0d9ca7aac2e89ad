// Short names for groups of dead letters, which show how each group differs from the others.

const WHOLE_CHARS_MAX = 160;
const WORD_CHARS_MAX = 60;
const FIRST_WORDS = 8;
const FIRST_WORDS_IF_DISTINCT = 24;
const WORDS_BEFORE = 2;
const WORDS_AFTER = 6;

/** A long word, such as a path, counts as several, which end after its marks. */
const partsOf = (word) => (word.length > WORD_CHARS_MAX ? word.match(/[^\s/\\.:=&,]{0,40}\S\s*/gu) : [word]);
/** Each word keeps the white space that follows it. */
const wordsOf = (text) => (text.match(/\S+\s*/g) ?? []).flatMap(partsOf);
/** Like the node, this ignores numbers, ids and email addresses. */
const patternOf = (word) => word.trim().replace(/^[^/]+@[^/]+$/, "@").replace(/\b[\da-f-]*\d[\da-f-]*|\d+/gi, "#");

/** The index of the first word that differs. If only numbers do, as an HTTP status, that of the first such number. */
function firstDifference(text, other) {
  const differenceIn = (form) => [...text[form], ""].findIndex((word, at) => word !== (other[form][at] ?? ""));
  const index = differenceIn("patterns");
  return index >= 0 ? index : differenceIn("words");
}

function excerptOf(text, all) {
  const differences = all.map((other) => firstDifference(text, other)).filter((index) => index >= 0);
  const first = differences.every((index) => index < FIRST_WORDS) ? FIRST_WORDS_IF_DISTINCT : FIRST_WORDS;
  // The cause often comes last.
  const places = [...differences, text.words.length - 1];
  const isShown = (at) => at < first || places.some((index) => at >= index - WORDS_BEFORE && at <= index + WORDS_AFTER);
  return text.words.map((word, at) => (isShown(at) ? word : isShown(at - 1) ? "… " : "")).join("");
}

/** The texts, of which long ones are cut to their start, their end, and the places where they differ from another. */
export function distinguished(texts) {
  const all = texts.map((whole) => ({ whole, words: wordsOf(whole), patterns: wordsOf(whole).map(patternOf) }));
  return all.map((text) => (text.whole.length > WHOLE_CHARS_MAX ? excerptOf(text, all) : text.whole));
}
