// The full-text index. The browser builds it from the pages when the search is first opened.

import MiniSearch from "../vendor/minisearch.js";
import { entriesOf } from "./entries.js";
import { ROOT, isPage, loadPage } from "./pages.js";
import { rank } from "./ranking.js";
import { compounds, isIdentifier, keywords, pairs, stem, synonymKey, wordings, words } from "./words.js";

/** `labels` are the texts of the links that lead to a section: other pages' words for it. */
const FIELD_WEIGHTS = { heading: 2, term: 1, labels: 2, trail: 0.5, text: 1 };
const BM25 = { k: 1.5, b: 0.35, d: 0.2 };
const COMPLETION_WEIGHT = 0.3;
const IDENTIFIER_PART_WEIGHT = 0.1;
const SYNONYM_WEIGHT = 0.9;
const COMPLETIONS_MAX = 20;
const TYPOS_PER_LETTER = 0.25;

export class SearchIndex {
  #entries = [];
  #synonyms = new Map();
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
    const documents = index.#entries.map((entry, id) => {
      const { page, title, text, trail, url, isDefinition } = entry;
      if (url.includes("#synonyms:")) index.#addSynonyms(title.split(", "), text.split(", "));
      entry.labels = isDefinition ? "" : [...(labels.get(trail.length ? url : ROOT + page.name) ?? [])].join(" ");
      return { id, text, trail: trail.join(" "), labels: entry.labels, [isDefinition ? "term" : "heading"]: title };
    });
    await index.#index.addAllAsync(documents, { chunkSize: 200 });
    return index;
  }

  /** Returns `{ entry, terms }` for each result, best first. `terms` are the stems that matched. */
  search(typed) {
    // The examples call the client `sp`.
    const query = typed.replace(/^@?sp\./, "Simpul.");
    const matches = wordings(query, this.#synonyms).flatMap((wording) => this.#match(wording, wording === query));
    return rank(matches, query);
  }

  #addSynonyms(terms, synonyms) {
    for (const synonym of synonyms.map(synonymKey)) {
      this.#synonyms.set(synonym, [...terms, ...(this.#synonyms.get(synonym) ?? [])]);
    }
  }

  /** A match's score is the mean over the words, so that wordings of different lengths can be compared. */
  #match(wording, isTyped) {
    const wanted = [...new Set([...keywords(wording), ...compounds(wording)])];
    const matches = new Map();
    let total = 0;
    for (const word of wanted) {
      const isLast = word === wanted.at(-1);
      const hits = [...this.#find(word, isLast && isTyped)];
      const rarity = Math.log(1 + this.#entries.length / (1 + hits.length));
      const weight = rarity * (isIdentifier(wording) && !isLast ? IDENTIFIER_PART_WEIGHT : 1);
      total += weight;
      for (const { id, score, terms } of hits) {
        const match = matches.get(id) ?? { entry: this.#entries[id], wording, score: 0, coverage: 0, terms: [] };
        match.score += score * weight * (isTyped ? 1 : SYNONYM_WEIGHT);
        match.coverage += weight;
        match.terms.push(...terms);
        matches.set(id, match);
      }
    }
    return [...matches.values()].map((match) => ({
      ...match,
      score: match.score / total,
      coverage: match.coverage / total,
    }));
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
    const label = link.matches("td:first-child > a") && !link.hash ? link.closest("tr") : link;
    labels.set(url, (labels.get(url) ?? new Set()).add(label.textContent.toLowerCase()));
  }
  return labels;
}
