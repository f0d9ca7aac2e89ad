// Links to other pages: the sidebar, and the previous and the next page.

import { element, markCurrent } from "./dom.js";
import { ROOT, pageName } from "./pages.js";

const panel = document.querySelector(".pages");
const item = (href, title) => element("li", {}, element("a", { href }, title));

export function showSidebar(pages) {
  panel.replaceChildren(pages.length ? "" : "The list of pages could not be loaded.");
  for (const group of new Set(pages.map((page) => page.group))) {
    const items = pages.filter((page) => page.group === group).map((page) => item(ROOT + page.name, page.title));
    if (group) panel.append(element("strong", {}, group));
    panel.append(element("ul", {}, ...items));
  }
  panel.append(element("ul", { class: "console" }, item("/", "Console")));
}

export function markPage(name) {
  const current = [...panel.querySelectorAll("a")].find((link) => pageName(link) === name);
  markCurrent(panel, current, "page");
}

export function pager(pages, name) {
  const position = pages.findIndex((page) => page.name === name);
  if (position < 0) return "";
  const link = (page, rel, label) =>
    page ? element("a", { href: ROOT + page.name, rel }, `${label}: ${page.title}`) : "";
  return element(
    "footer",
    {},
    link(pages[position - 1], "prev", "Previous"),
    link(pages[position + 1], "next", "Next"),
  );
}
