/** Creates an element. Children that are strings stay text. */
export function element(tag, attributes, ...children) {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, value);
  created.append(...children);
  return created;
}

/** Marks one link of a panel as current, and scrolls the panel, but not the page, to show it. */
export function markCurrent(panel, link, kind) {
  panel.querySelector("[aria-current]")?.removeAttribute("aria-current");
  if (!link) return;
  link.setAttribute("aria-current", kind);
  const position = (link.offsetTop - panel.scrollTop) / panel.clientHeight;
  if (position < 0.1 || position > 0.95) panel.scrollTop = link.offsetTop - panel.clientHeight / 2;
}
