// A table of text that is too wide for the page shows each row as a card. Tables of figures scroll sideways.

import { element } from "./dom.js";

const PROSE_FROM_CHARACTERS = 50;

export function labelCells(table) {
  const [head, ...rows] = table.rows;
  // Markdown makes even an empty corner cell a header, which screen readers announce.
  for (const cell of head.querySelectorAll("th:empty")) cell.replaceWith(element("td", {}));
  for (const cell of rows.flatMap((row) => [...row.cells])) {
    cell.dataset.column = head.cells[cell.cellIndex].textContent;
    cell.classList.toggle("prose", cell.cellIndex > 0 && cell.textContent.length > PROSE_FROM_CHARACTERS);
  }
}

const isTooWide = (table) => table.scrollWidth > table.clientWidth;
let fittedWidth;

export function fitTables() {
  fittedWidth = innerWidth;
  const tables = [...document.querySelectorAll("table:has(.prose)")];
  for (const table of tables) table.classList.remove("cards");
  const tooWide = tables.filter(isTooWide);
  for (const table of tooWide) table.classList.add("cards");
  for (const table of document.querySelectorAll("table")) {
    // The keyboard can scroll only what takes the focus.
    if (isTooWide(table)) table.tabIndex = 0;
    else table.removeAttribute("tabindex");
  }
}

addEventListener("resize", () => {
  if (innerWidth !== fittedWidth) fitTables();
});
