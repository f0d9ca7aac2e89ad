// The list of all pages, read from the two indexes: each heading is a group, with the pages in its table's first column.

import { CHANGELOG, INDEX, loadPage, pageName } from "./pages.js";

async function listedIn(name) {
  const index = await loadPage(name);
  if (!index) throw new Error("status 404");
  const pages = [];
  let group = "";
  for (const found of index.querySelectorAll("h1, h2, td:first-child a")) {
    if (found.matches("a")) pages.push({ name: pageName(found), title: found.textContent, group });
    else group = found.textContent;
  }
  return pages;
}

/** Returns `{ name, title, group }` for each page, in the order of the indexes. */
export async function loadContents() {
  const [pages, reference] = await Promise.all([INDEX, `reference/${INDEX}`].map(listedIn));
  const changelog = { name: CHANGELOG, title: "Changelog", group: pages.at(-1).group };
  return [{ name: INDEX, title: "All pages", group: "" }, ...pages, changelog, ...reference];
}
