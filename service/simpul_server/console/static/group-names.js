// Short names for groups of dead letters, which show how each group differs from the others.

const WHOLE_CHARS_MAX = 160;
const FIRST_WORDS = 8;
const WORDS_BEFORE = 2;
const WORDS_AFTER = 6;

const wordsOf = (text) => text.trim().split(/\s+/);
/** Like the node, this ignores numbers, ids and email addresses. */
const patternOf = (word) => word.replace(/^[^/]+@[^/]+$/, "@").replace(/\b[\da-f-]*\d[\da-f-]*|\d+/gi, "#");

/** The index of the first word that differs. If only numbers do, as an HTTP status, that of the first such number. */
function firstDifference(text, other) {
  const differenceIn = (form) => [...text[form], ""].findIndex((word, at) => word !== (other[form][at] ?? ""));
  const index = differenceIn("patterns");
  return index >= 0 ? index : differenceIn("words");
}

function excerptOf(text, all) {
  const differences = all.map((other) => firstDifference(text, other)).filter((index) => index >= 0);
  const isShown = (at) => at < FIRST_WORDS || differences.some((index) => at >= index - WORDS_BEFORE && at <= index + WORDS_AFTER);
  if (differences.every((index) => index < FIRST_WORDS)) return text.whole;
  return text.words.flatMap((word, at) => (isShown(at) ? [word] : isShown(at - 1) ? ["…"] : [])).join(" ");
}

/** The texts, of which long ones that begin like another are cut to their start and the places where they differ. */
export function distinguished(texts) {
  const all = texts.map((whole) => ({ whole, words: wordsOf(whole), patterns: wordsOf(whole).map(patternOf) }));
  return all.map((text) => (text.whole.length > WHOLE_CHARS_MAX ? excerptOf(text, all) : text.whole));
}
