// Orders the matches of a query. Every rule is general: none knows a particular query.

import { isIdentifier, keywords, stem, words } from "./words.js";

const CANDIDATES_MAX = 200;
const RESULTS_MAX = 30;
/** By a page's folder or name. Most readers want to use Simpul, and few want its insides or its past. */
const PAGE_WEIGHTS = {
  "tutorial.md": 1.3,
  guide: 1.3,
  operate: 1.3,
  "internals.md": 0.7,
  "performance.md": 0.7,
  "repository.md": 0.6,
  "CHANGELOG.md": 0.4,
};
/** Whoever types an identifier wants its definition. */
const IDENTIFIER_PAGE_WEIGHTS = { ...PAGE_WEIGHTS, reference: 2 };
const EXACT_IDENTIFIER = 8;
const EXACT_WORDS = 3;
const EXACT_TITLE = 1.3;
const PHRASE = 2;
const DEFINITION = 0.7;
const GLOSSARY_TERM = 1.4;
const SYNONYM_ROW = 0.2;
const REPEATED = 0.6;
const SAME_PAGE = 0.85;

const phrase = (text) => ` ${keywords(text).map(stem).join(" ")} `;
const spelling = (name) => words(name.replace(/^(GET|POST|simpul) /, "")).join("");
const byScore = (a, b) => b.score - a.score;

function weightOfEntry({ page, section, isDefinition }, pageWeights) {
  if (section.endsWith("#synonyms")) return SYNONYM_ROW;
  if (section.endsWith("#glossary") && isDefinition) return GLOSSARY_TERM;
  return (pageWeights[page.name.split("/")[0]] ?? 1) * (isDefinition ? DEFINITION : 1);
}

/** A title can list several names, as in "token, fencing token". A method may lack its class. */
function isNamed(title, query) {
  if (query.startsWith("--")) return title === query;
  return [title, ...title.split(/, |\./)].some((name) => words(name).length > 1 && spelling(name) === spelling(query));
}

function weightOfWording({ title, labels, text }, query) {
  if (isNamed(title, query)) return isIdentifier(query) ? EXACT_IDENTIFIER : EXACT_WORDS;
  const hasPhrase = words(query).length > 1 && phrase(`${title} ${labels} ${text}`).includes(phrase(query));
  return (hasPhrase ? PHRASE : 1) * (phrase(title) === phrase(query) ? EXACT_TITLE : 1);
}

/** Lowers what resembles a better result, such as the same field in forty endpoints. */
function diversify(matches) {
  const kept = [];
  for (const match of matches) {
    const { entry } = match;
    if (kept.some((other) => other.entry === entry)) continue;
    const better = kept.map((other) => other.entry).filter((other) => other.page === entry.page);
    const similar = better.filter((other) => other.section === entry.section || other.title === entry.title);
    // A section includes the text of its rows, so the two would show the same match.
    if (similar.some((other) => other.section === entry.section && other.isDefinition !== entry.isDefinition)) continue;
    const weight = (similar.length ? REPEATED : 1) * (better.length ? SAME_PAGE : 1);
    kept.push({ ...match, score: match.score * weight });
  }
  return kept;
}

/** `coverage` is the share of the words of `wording` that a match has. Rare words count more. */
export function rank(matches, query) {
  const pageWeights = isIdentifier(query) ? IDENTIFIER_PAGE_WEIGHTS : PAGE_WEIGHTS;
  for (const match of matches) match.score *= match.coverage ** 2 * weightOfEntry(match.entry, pageWeights);
  const candidates = matches.sort(byScore).slice(0, CANDIDATES_MAX);
  for (const match of candidates) match.score *= weightOfWording(match.entry, match.wording);
  return diversify(candidates.sort(byScore)).sort(byScore).slice(0, RESULTS_MAX);
}
