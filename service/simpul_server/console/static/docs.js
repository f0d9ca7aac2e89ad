// A page of the documentation: the node sends its text, and this shows it.

import { marked } from "./vendor/marked.js";

/** The anchor of a heading, built as other Markdown renderers do, so that links work. */
const nameOf = (heading) => heading.textContent.trim().toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, "").replace(/ /g, "-");

const moved = new Map(Object.entries(await (await fetch("/console/moved.json")).json()));
const name = location.pathname.slice("/docs/".length);
const asked = decodeURIComponent(location.hash.slice(1));
const [page, section] = (moved.get(`${name}#${asked}`) ?? moved.get(name) ?? name).split("#");

const main = document.querySelector("main");
const response = await fetch(`/docs/${page}`, { headers: { accept: "text/markdown" } });
main.innerHTML = response.ok ? marked.parse(await response.text()) : "<h1>There is no such page</h1>";
document.title = `${main.querySelector("h1")?.textContent} · Simpul`;
for (const heading of main.querySelectorAll("h1, h2, h3, h4")) heading.id = nameOf(heading);
// A heading that has kept its name needs no entry of its own in the table.
const heading = document.getElementById(asked) ?? document.getElementById(section ?? "");
if (page !== name) history.replaceState(null, "", `/docs/${page}${heading ? `#${heading.id}` : ""}`);
heading?.scrollIntoView();
