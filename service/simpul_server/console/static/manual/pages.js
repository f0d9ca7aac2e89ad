// Fetches a page's Markdown and turns it into elements with anchors and working links.

import { BASE } from "../base-url.js";
import { marked } from "../vendor/marked.js";
import { element } from "./dom.js";

export const ROOT = `${BASE}docs/`;
export const INDEX = "index.md";
export const CHANGELOG = "CHANGELOG.md";
export const HEADINGS = "h1, h2, h3, h4, h5, h6";

export const isPage = (url) =>
  url.origin === location.origin && url.pathname.startsWith(ROOT) && url.pathname.endsWith(".md");
export const pageName = (url) => url.pathname.slice(ROOT.length);

/** The anchor that GitHub makes of a heading. */
const slug = (text) =>
  text
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, "")
    .replace(/ /g, "-");

/** Shares one result of `load()` among all calls. After a failure, the next call tries again. */
export function cached(load) {
  let loading;
  return () => {
    loading ??= load().catch((error) => {
      loading = null;
      throw error;
    });
    return loading;
  };
}

/** Returns the page as a fragment, or null if there is no such page. */
export async function loadPage(name) {
  const response = await fetch(ROOT + name, { headers: { accept: "text/markdown" } });
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(`status ${response.status}`);
  const template = document.createElement("template");
  template.innerHTML = marked.parse(await response.text());
  addAnchors(template.content);
  for (const link of template.content.querySelectorAll("a[href]")) resolveLink(link, name);
  return template.content;
}

/** The term that a table row, an attribute in a list or a method's signature defines. */
function definedTerm(block) {
  if (block.matches("tr")) return block.cells[0].textContent;
  const first = block.firstChild;
  const isAttribute = block.matches("li") && first?.nodeName === "CODE" && /^\S+(:|$)/.test(block.textContent);
  const isSignature =
    block.childNodes.length === 1 && first.nodeName === "STRONG" && first.firstChild.nodeName === "CODE";
  return isAttribute || isSignature ? first.textContent.replace(/\(.*/s, "") : "";
}

/** Definitions get anchors too, as in `#settings:redis_url`, so that a search result can lead to one row. */
function addAnchors(content) {
  const counts = new Map();
  let section = "";
  for (const block of content.querySelectorAll(`${HEADINGS}, tbody tr, li, p`)) {
    const isHeading = block.matches(HEADINGS);
    const name = isHeading ? block.textContent : definedTerm(block);
    if (!name) continue;
    const anchor = isHeading ? slug(name) : `${section}:${slug(name)}`;
    const count = counts.get(anchor) ?? 0;
    counts.set(anchor, count + 1);
    block.id = count ? `${anchor}-${count}` : anchor;
    if (isHeading) section = block.id;
    else block.dataset.term = name;
  }
}

/** Links are written for the repository. Of its files, a node serves only docs/ and the changelog. */
function resolveLink(link, page) {
  const base = location.origin + (page === CHANGELOG ? BASE : ROOT) + page;
  const written = link.getAttribute("href");
  if (/^\w+:/.test(written)) return;
  const url = new URL(written, base);
  if (url.pathname === BASE + CHANGELOG) url.pathname = ROOT + CHANGELOG;
  if (url.pathname.startsWith(ROOT)) {
    link.href = url.href;
    return;
  }
  const path = url.pathname.slice(BASE.length);
  const code = element("code", {}, path);
  if (path.endsWith(link.textContent)) link.replaceWith(code);
  else link.replaceWith(...link.childNodes, " (", code, " in the repository)");
}
