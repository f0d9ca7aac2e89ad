// The list of all pages, read from index.md: each `##` heading is a group, with the pages that its table links to.

import { CHANGELOG, INDEX, isPage, loadPage, pageName } from "./pages.js";

/** Returns `{ name, title, group }` for each page, in the order of the index. */
export async function loadContents() {
  const pages = new Map();
  let group = "";
  const add = (name, title) => {
    if (!pages.has(name)) pages.set(name, { name, title: title[0].toUpperCase() + title.slice(1), group });
  };
  add(INDEX, "All pages");
  const index = await loadPage(INDEX);
  if (!index) throw new Error("status 404");
  const inTables = new Set([...index.querySelectorAll("td a")].map(pageName));
  for (const found of index.querySelectorAll("h2, a")) {
    if (found.matches("h2")) group = found.textContent;
    if (!isPage(found) || found.hash) continue;
    if (found.closest("td") || !inTables.has(pageName(found))) add(pageName(found), found.textContent);
  }
  group = [...pages.values()].at(-1).group;
  add(CHANGELOG, "Changelog");
  return [...pages.values()];
}
