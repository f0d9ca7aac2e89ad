// Cuts a page into what the search can find: its sections, and the definitions in them.

import { HEADINGS, INDEX, ROOT } from "./pages.js";

/** An option in a command's help, with its indented description. */
const OPTION = /^ {2}(?:-\w, )?(--[\w-]+)(.*(?:\n {4,}.*)*)/gm;

/** Returns `{ page, url, section, title, trail, text, isDefinition }` for each. `section` is the URL of the heading. */
export function entriesOf(page, content) {
  const entries = [];
  const headings = [];
  let section;
  let method;
  const urlOf = (block) => `${ROOT}${page.name}#${block.id}`;
  const define = (title, text, url) => {
    const entry = { ...section, url, title, text, trail: headings.filter(Boolean), isDefinition: true };
    entries.push(entry);
    return entry;
  };

  // The index's description of a page counts as a label of that page.
  if (page.name.endsWith(INDEX)) for (const row of content.querySelectorAll("tr")) row.remove();
  for (const cell of content.querySelectorAll("td:not(:empty, :first-child, :last-child)")) cell.append(" ·");
  for (const block of content.children) {
    const text = block.textContent;
    if (block.matches(HEADINGS)) {
      headings.length = Number(block.localName[1]) - 1;
      const url = urlOf(block);
      section = {
        page,
        url,
        section: url,
        title: text,
        trail: headings.filter(Boolean),
        text: "",
        isDefinition: false,
      };
      entries.push(section);
      headings.push(text);
      method = null;
    } else if (block.dataset.term) {
      method = define(`${section.title}.${block.dataset.term}`, text, urlOf(block));
    } else if (section) {
      for (const row of block.querySelectorAll("[data-term]")) {
        define(row.dataset.term, row.textContent.replace(row.dataset.term, "").replace(/^:/, ""), urlOf(row));
      }
      const isHelp = text.startsWith("Usage:");
      for (const [, option, help] of isHelp ? text.matchAll(OPTION) : []) define(option, help, section.url);
      (method ?? section).text += ` ${isHelp ? text.replace(OPTION, "") : text}`;
    }
  }
  return entries.map((entry) => ({ ...entry, text: entry.text.replace(/\s+/g, " ").trim() }));
}
