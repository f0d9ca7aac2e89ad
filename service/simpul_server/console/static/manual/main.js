// The viewer of the manual. The node sends plain Markdown, and the browser does the rest.

import { decorateCode } from "./code.js";
import { loadContents } from "./contents.js";
import { element } from "./dom.js";
import { showOutline } from "./outline.js";
import { HEADINGS, cached, loadPage } from "./pages.js";
import "./panels.js";
import { startRouter } from "./router.js";
import { startSearch } from "./search-dialog.js";
import { markPage, pager, showSidebar } from "./sidebar.js";
import { fitTables, labelCells } from "./tables.js";
import { API_PAGE, addRequestPanels } from "./try-request.js";

const main = document.querySelector("main");
let pages = [];
const listPages = cached(async () => {
  pages = await loadContents();
  showSidebar(pages);
  return pages;
});
const notice = (title, advice) => element("div", {}, element("h1", {}, title), element("p", {}, advice));

async function prepare(name) {
  await listPages().catch(() => showSidebar([]));
  try {
    const content = await loadPage(name);
    if (content) return { content, isLoaded: true };
    return { content: notice("There is no such page", "Use the search or the list of pages.") };
  } catch (error) {
    const advice = `Reload it, or open it on another node (${error.message}).`;
    return { content: notice("The page could not be loaded", advice) };
  }
}

function show(name, content) {
  content.querySelectorAll("pre > code").forEach(decorateCode);
  if (name === API_PAGE) addRequestPanels(content);
  for (const heading of content.querySelectorAll(HEADINGS)) {
    heading.append(element("a", { href: `#${heading.id}`, class: "permalink", "aria-hidden": true, tabindex: -1 }));
  }
  content.querySelectorAll("table").forEach(labelCells);
  main.replaceChildren(content, pager(pages, name));
  document.title = `${main.querySelector("h1")?.textContent ?? name} · Simpul`;
  markPage(name);
  showOutline(main);
  fitTables();
}

// These links are relative to the first address, which the router changes.
for (const link of document.querySelectorAll('header a, [rel="icon"]')) link.setAttribute("href", link.href);
document.querySelector(".skip").addEventListener("click", () => main.focus());
startSearch(listPages);
startRouter({ prepare, show });
