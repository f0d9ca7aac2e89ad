// The headings of the open page. The list follows the reader, and a long list has a filter.

import { element, markCurrent } from "./dom.js";

const FILTER_FROM_HEADINGS = 25;
const READING_LINE_PX = 120;
const panel = document.querySelector(".outline");
const filter = panel.querySelector("input");
let entries = [];

export function showOutline(main) {
  entries = [...main.querySelectorAll("h2, h3, h4")].map((heading) => ({
    heading,
    link: element("a", { href: `#${heading.id}`, class: heading.localName }, heading.textContent),
  }));
  panel.querySelector("ul").replaceChildren(...entries.map(({ link }) => element("li", {}, link)));
  panel.scrollTop = 0;
  filter.value = "";
  filter.hidden = entries.length < FILTER_FROM_HEADINGS;
}

function markHeading() {
  const current = entries.findLast(({ heading }) => heading.getBoundingClientRect().top < READING_LINE_PX);
  markCurrent(panel, current?.link, "location");
}

addEventListener("scroll", markHeading);
filter.addEventListener("input", () => {
  const words = filter.value.toLowerCase().split(/[\s/_.-]+/);
  for (const { link } of entries) {
    link.parentElement.hidden = !words.every((word) => link.textContent.toLowerCase().includes(word));
  }
});
filter.addEventListener("keydown", (event) => {
  if (event.key === "Enter") panel.querySelector("li:not([hidden]) a")?.click();
});
