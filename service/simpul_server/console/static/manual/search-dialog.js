// The search box and its results.

import { element } from "./dom.js";
import { excerpt, highlighted } from "./excerpt.js";
import { SearchIndex } from "./search-index.js";

const dialog = document.querySelector("dialog");
const input = dialog.querySelector("input");
const status = dialog.querySelector('[role="status"]');
const list = dialog.querySelector('[role="listbox"]');
let building = null;
let index;
let updating = null;
let selected = 0;

function option({ entry, terms }, position) {
  // The capital letter keeps the id apart from the anchors of headings.
  return element(
    "a",
    { href: entry.url, id: `Result-${position}`, role: "option", tabindex: -1 },
    element("small", {}, [entry.page.group, ...entry.trail].filter(Boolean).join(" › ")),
    element("strong", {}, ...highlighted(entry.title, terms)),
    element("span", {}, ...highlighted(excerpt(entry.text, terms), terms)),
  );
}

function select(position) {
  list.children[selected]?.removeAttribute("aria-selected");
  selected = Math.max(0, Math.min(position, list.children.length - 1));
  const chosen = list.children[selected];
  chosen?.setAttribute("aria-selected", true);
  chosen?.scrollIntoView({ block: "nearest" });
  input.setAttribute("aria-activedescendant", chosen?.id ?? "");
}

async function update(listPages) {
  if (!building) status.textContent = "Loading the manual…";
  building ??= listPages().then(SearchIndex.build);
  try {
    index = await building;
  } catch (error) {
    building = null;
    status.textContent = `The manual could not be loaded (${error.message}). Type to try again.`;
    return;
  }
  const query = input.value.trim();
  const results = index.search(query);
  list.replaceChildren(...results.map(option));
  input.setAttribute("aria-expanded", results.length > 0);
  select(0);
  if (!query) status.textContent = "Type a topic, an error code, a setting or an endpoint.";
  else if (results.length) status.textContent = `Results for “${query}”`;
  else status.textContent = `No results for “${query}”. Try other words.`;
  if (index.missingPage) {
    status.append(` (A page could not be loaded: ${index.missingPage.title}. Reopen the search to try again.)`);
  }
}

async function onInputKey(event) {
  if (event.isComposing || !["ArrowDown", "ArrowUp", "Enter"].includes(event.key)) return;
  event.preventDefault();
  await updating;
  if (event.key !== "Enter") select(selected + (event.key === "ArrowDown" ? 1 : -1));
  else if (dialog.open) list.children[selected]?.click();
}

export function startSearch(listPages) {
  const refresh = () => (updating = update(listPages));
  const open = () => {
    if (!dialog.open) dialog.showModal();
    if (index?.missingPage) building = null;
    input.select();
    refresh();
  };
  document.querySelector(".open-search").addEventListener("click", open);
  addEventListener("keydown", (event) => {
    const isShortcut =
      event.ctrlKey || event.metaKey
        ? event.key === "k"
        : event.key === "/" && !event.target.matches("input, textarea");
    if (!isShortcut) return;
    event.preventDefault();
    open();
  });
  addEventListener("popstate", () => dialog.close());
  input.addEventListener("input", refresh);
  input.addEventListener("keydown", onInputKey);
  dialog.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey) return;
    if (event.target === dialog || event.target.closest("a, button")) dialog.close();
  });
}
