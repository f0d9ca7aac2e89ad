// Follows links between pages without a reload, which would discard the search index.

import { isPage, pageName } from "./pages.js";

const SAVE_POSITION_AFTER_MS = 200;
let shownPage = null;
let latestVisit = 0;
let saveTimer;

const savePosition = () => history.replaceState({ scrollY }, "");

function requestedAnchor() {
  // Unlike decodeURIComponent, this accepts a stray percent sign.
  return new URLSearchParams(`anchor=${location.hash.slice(1)}`).get("anchor").toLowerCase();
}

/** Shows what the address names. `prepare(page)` loads a page, and `show(page, content)` displays it. */
async function visit({ prepare, show }) {
  clearTimeout(saveTimer);
  const thisVisit = ++latestVisit;
  const position = history.state?.scrollY;
  const page = pageName(location);
  const anchor = requestedAnchor();
  if (page !== shownPage) {
    const { content, isLoaded } = await prepare(page);
    if (thisVisit !== latestVisit) return;
    show(page, content);
    shownPage = isLoaded ? page : null;
  }
  // A row that is gone leaves its section.
  const target = document.getElementById(anchor) ?? document.getElementById(anchor.split(":")[0]);
  document.querySelector(".target")?.classList.remove("target");
  target?.classList.add("target");
  target?.setAttribute("tabindex", -1);
  if (target || thisVisit > 1) (target ?? document.querySelector("main")).focus({ preventScroll: true });
  // A picture that loads later would push the target down.
  await Promise.allSettled([...document.images].map((image) => image.decode()));
  if (thisVisit !== latestVisit) return;
  if (target && position === undefined) target.scrollIntoView();
  else scrollTo(0, position ?? 0);
}

export function startRouter(view) {
  history.scrollRestoration = "manual";
  addEventListener("popstate", () => visit(view));
  addEventListener("scroll", () => {
    clearTimeout(saveTimer);
    saveTimer = setTimeout(savePosition, SAVE_POSITION_AFTER_MS);
  });
  addEventListener("click", (event) => {
    const link = event.target.closest("a[href]");
    if (!link || !isPage(link) || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    savePosition();
    if (link.href === location.href) history.replaceState(null, "");
    else history.pushState(null, "", link.href);
    visit(view);
  });
  visit(view);
}
