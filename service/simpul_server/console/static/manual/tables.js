// A table of text that is too wide for the page shows each row as a card. Tables of figures scroll sideways.

const PROSE_FROM_CHARACTERS = 50;

export function labelCells(table) {
  const [head, ...rows] = table.rows;
  for (const cell of rows.flatMap((row) => [...row.cells])) {
    cell.dataset.column = head.cells[cell.cellIndex].textContent;
    cell.classList.toggle("prose", cell.cellIndex > 0 && cell.textContent.length > PROSE_FROM_CHARACTERS);
  }
}

let fittedWidth;

export function fitTables() {
  fittedWidth = innerWidth;
  const tables = [...document.querySelectorAll("table:has(.prose)")];
  for (const table of tables) table.classList.remove("cards");
  const tooWide = tables.filter((table) => table.scrollWidth > table.clientWidth);
  for (const table of tooWide) table.classList.add("cards");
}

addEventListener("resize", () => {
  if (innerWidth !== fittedWidth) fitTables();
});
