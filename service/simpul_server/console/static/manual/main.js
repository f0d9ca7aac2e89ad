// The viewer of the manual. The node sends plain Markdown, and the browser does the rest.

import { decorateCode } from "./code.js";
import { loadContents } from "./contents.js";
import { element } from "./dom.js";
import { showOutline } from "./outline.js";
import { HEADINGS, loadPage } from "./pages.js";
import "./panels.js";
import { startRouter } from "./router.js";
import { startSearch } from "./search-dialog.js";
import { markPage, pager, showSidebar } from "./sidebar.js";
import { fitTables, labelCells } from "./tables.js";

const main = document.querySelector("main");
const pages = await loadContents();
const notice = (title, advice) => element("div", {}, element("h1", {}, title), element("p", {}, advice));

async function prepare(name) {
  try {
    return (await loadPage(name)) ?? notice("There is no such page", "Use the search or the list of pages.");
  } catch (error) {
    return notice("The page could not be loaded", `Reload it, or open it on another node (${error.message}).`);
  }
}

function show(name, content) {
  content.querySelectorAll("pre > code").forEach(decorateCode);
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

document.querySelector(".skip").addEventListener("click", () => main.focus());
showSidebar(pages);
startSearch(pages);
startRouter({ prepare, show });
