// The full-text index. The browser builds it from the pages when the search is first opened.

import MiniSearch from "../vendor/minisearch.js";
import { entriesOf } from "./entries.js";
import { isPage, loadPage } from "./pages.js";
import { rank } from "./ranking.js";
import { compounds, isIdentifier, keywords, pairs, stem, words } from "./words.js";

/** `labels` are the texts of the links that lead to a section: other pages' words for it. */
const FIELD_WEIGHTS = { heading: 2.5, term: 1, labels: 1, trail: 0.5, text: 1 };
const BM25 = { k: 1.5, b: 0.35, d: 0.2 };
const COMPLETION_WEIGHT = 0.3;
const IDENTIFIER_PART_WEIGHT = 0.1;
const COMPLETIONS_MAX = 20;
const TYPOS_PER_LETTER = 0.25;

export class SearchIndex {
  #entries = [];
  #vocabulary = new Set();
  #index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: (text, field) => this.#tokenize(text, field),
    searchOptions: { boost: FIELD_WEIGHTS, bm25: BM25, tokenize: (term) => [term] },
  });

  static async build(pages) {
    const contents = await Promise.all(pages.map((page) => loadPage(page.name).catch(console.warn)));
    const labels = linkLabels(contents.filter(Boolean));
    const index = new SearchIndex();
    index.missingPage = pages.find((_, position) => !contents[position]);
    index.#entries = pages.flatMap((page, position) => (contents[position] ? entriesOf(page, contents[position]) : []));
    const documents = index.#entries.map(({ title, text, trail, url, isDefinition }, id) => {
      const names = isDefinition ? { term: title } : { heading: title, labels: [...(labels.get(url) ?? [])].join(" ") };
      return { id, text, trail: trail.join(" "), ...names };
    });
    await index.#index.addAllAsync(documents, { chunkSize: 200 });
    return index;
  }

  /** Returns `{ entry, terms }` for each result, best first. `terms` are the stems that matched. */
  search(query) {
    const wanted = [...new Set([...keywords(query), ...compounds(query)])];
    const matches = new Map();
    for (const word of wanted) {
      const isLast = word === wanted.at(-1);
      const weight = isIdentifier(query) && !isLast ? IDENTIFIER_PART_WEIGHT : 1;
      for (const { id, score, terms } of this.#find(word, isLast)) {
        const match = matches.get(id) ?? { entry: this.#entries[id], score: 0, coverage: 0, terms: [] };
        match.score += score * weight;
        match.coverage += 1 / wanted.length;
        match.terms.push(...terms);
        matches.set(id, match);
      }
    }
    return rank([...matches.values()], query);
  }

  #tokenize(text, field) {
    const found = [...words(text), ...compounds(text)];
    for (const word of found) this.#vocabulary.add(word);
    return (field === "heading" ? [...new Set([...found, ...pairs(text)])] : found).map(stem);
  }

  /** The entries with a word. The last word may be unfinished, and an unknown word may be mistyped. */
  #find(word, isLast) {
    const best = new Map(this.#index.search(stem(word)).map((hit) => [hit.id, hit]));
    const weight = best.size ? COMPLETION_WEIGHT : 1;
    for (const term of isLast || !best.size ? this.#completions(word) : []) {
      for (const hit of this.#index.search(term)) {
        if (!best.has(hit.id)) best.set(hit.id, { ...hit, score: hit.score * weight });
      }
    }
    if (best.size || /\d/.test(word)) return best.values();
    return this.#index.search(stem(word), { fuzzy: TYPOS_PER_LETTER, maxFuzzy: 2 });
  }

  /** Completes whole words, because an unfinished word can be longer than its stem. */
  #completions(prefix) {
    const longer = [...this.#vocabulary].filter((word) => word.startsWith(prefix));
    longer.sort((a, b) => a.length - b.length);
    return [...new Set(longer.map(stem))].slice(0, COMPLETIONS_MAX);
  }
}

function linkLabels(contents) {
  const labels = new Map();
  for (const link of contents.flatMap((content) => [...content.querySelectorAll("a")]).filter(isPage)) {
    const url = link.pathname + link.hash;
    labels.set(url, (labels.get(url) ?? new Set()).add(link.textContent.toLowerCase()));
  }
  return labels;
}
