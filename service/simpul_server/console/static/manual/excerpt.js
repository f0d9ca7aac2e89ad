// Shows where a text matches the query.

import { element } from "./dom.js";
import { WORD, stem } from "./words.js";

const LENGTH = 180;
const LEAD = 40;
const NEARBY = 40;

function occurrences(text, terms) {
  const all = [...text.matchAll(WORD)].map(({ 0: word, index }) => ({ word, index, term: stem(word.toLowerCase()) }));
  return all.filter(({ term }) => terms.includes(term));
}

/** The text as strings and `mark` elements. */
export function highlighted(text, terms) {
  const parts = [];
  let end = 0;
  for (const { word, index } of occurrences(text, terms)) {
    parts.push(text.slice(end, index), element("mark", {}, word));
    end = index + word.length;
  }
  return [...parts, text.slice(end)];
}

/** The first passage that has the most different terms close together. */
export function excerpt(text, terms) {
  if (text.length <= LENGTH) return text;
  const found = occurrences(text, terms);
  let best = { index: 0, count: 0 };
  for (const { index } of found) {
    const nearby = found.filter((other) => other.index >= index && other.index < index + NEARBY);
    const count = new Set(nearby.map(({ term }) => term)).size;
    if (count > best.count) best = { index, count };
  }
  const start = text.lastIndexOf(" ", best.index - LEAD) + 1;
  const passage = (start ? "… " : "") + text.slice(start, start + LENGTH);
  return start + LENGTH < text.length ? `${passage.replace(/ \S{0,20}$/, "")} …` : passage;
}
