// Splits text into search terms, so that lock_held, LockHeld, lock-held and "lock held" all match.

import { stemmer } from "../vendor/stemmer.js";

export const WORD = /\p{Lu}{2,}s?(?!\p{Ll})|\p{Lu}?[\p{Ll}\p{N}]+|\p{L}/gu;
const IDENTIFIER = /[\p{L}\p{N}]+(?:[_./-][\p{L}\p{N}]+)*/gu;
const STOP_WORDS = new Set(
  "a an and are can do does for how i in is it my of on or the to what when why with".split(" "),
);
const WORDINGS_MAX = 12;
const stemCache = new Map();

export const words = (text) => (text.match(WORD) ?? []).map((word) => word.toLowerCase());

/** Whether a query is written like code: lock_held, onFailure, /queue/ack or --concurrency. */
export const isIdentifier = (query) => !query.includes(" ") && /^--|[_./]\w|^[a-z]+[A-Z]/.test(query);

export function stem(word) {
  if (!stemCache.has(word)) stemCache.set(word, stemmer(word));
  return stemCache.get(word);
}

/** The words without stop words, unless there are no others. */
export function keywords(text) {
  const all = words(text);
  const significant = all.filter((word) => !STOP_WORDS.has(word));
  return significant.length ? significant : all;
}

/** The same for "JavaScript" and "javascript". Short words are not stemmed: CAS is not CA. */
export function synonymKey(text) {
  const joined = keywords(text).join("");
  return joined.length > 3 ? stem(joined) : joined;
}

/** The query, and its rewordings by `synonyms`, a map from a `synonymKey` to the manual's terms. */
export function wordings(query, synonyms) {
  const all = keywords(query);
  let found = [""];
  while (all.length) {
    // The longest phrase with a synonym, or else one word.
    let length = all.length;
    while (length > 1 && !synonyms.has(synonymKey(all.slice(0, length).join(" ")))) length--;
    const typed = all.splice(0, length).join(" ");
    const terms = [typed, ...(synonyms.get(synonymKey(typed)) ?? [])];
    found = found.flatMap((start) => terms.map((term) => `${start} ${term}`.trim())).slice(0, WORDINGS_MAX);
  }
  return [query, ...found.slice(1)];
}

/** Each identifier of several words, written as one word. */
export function compounds(text) {
  const identifiers = (text.match(IDENTIFIER) ?? []).map(words);
  return identifiers.filter((parts) => parts.length > 1).map((parts) => parts.join(""));
}

/** Each two neighbouring words as one, so that "backup" finds "Back up". */
export function pairs(text) {
  const all = words(text);
  return all.slice(1).map((word, position) => all[position] + word);
}
