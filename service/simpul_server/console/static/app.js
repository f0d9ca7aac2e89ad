// The console: a client of the API, served by every node at its root.

import { html, render, useLayoutEffect, useState } from "./vendor/htm-preact.js";
import { place } from "./addresses.js";
import { BASE } from "./base-url.js";
import { key, needsKey } from "./api.js";
import { Banner } from "./banner.js";
import { visibleName } from "./escapes.js";
import { startHealthChecks, useHealth } from "./health.js";
import { live } from "./live.js";
import { Whole } from "./parts.js";
import { Now } from "./now.js";
import { Topic, Topics } from "./topics.js";
import { Workers } from "./workers.js";
import { Lock, Locks, Waits } from "./locks.js";
import { Caches } from "./caches.js";
import { Schedules } from "./schedules.js";
import { Cluster } from "./cluster.js";
import { Audit } from "./audit.js";

const PAGES = [
  ["now", "Now", Now],
  ["topics", "Topics", Topics, Topic],
  ["workers", "Workers", Workers],
  ["locks", "Locks", Locks, Lock],
  ["waits", "Waits", Waits],
  ["caches", "Caches", Caches],
  ["schedules", "Schedules", Schedules],
  ["cluster", "Cluster", Cluster],
  ["audit", "Audit", Audit],
];

function KeyForm() {
  const { error } = useHealth();
  const save = (event) => {
    event.preventDefault();
    key.set(new FormData(event.target).get("key").trim());
    location.reload();
  };
  const forget = () => {
    key.set("");
    location.reload();
  };
  const wantsKey = !key.get() || needsKey(error);
  return html`${wantsKey && html`<form onSubmit=${save} class="key">
      <label>API key <input name="key" type="password" autocomplete="off" required /></label><button>Use</button>
    </form>`}
    ${key.get() && html`<button onClick=${forget}>Forget API key</button>`}`;
}

function Console() {
  const [{ page, names }, setPlace] = useState(place);
  const [isPaused, setPaused] = useState(live.isPaused);
  // An ordinary effect runs after the first paint, and would miss a change of the address before it.
  useLayoutEffect(() => {
    const onMove = () => {
      setPlace(place());
      document.querySelector("main").focus();
    };
    addEventListener("hashchange", onMove);
    return () => removeEventListener("hashchange", onMove);
  }, []);
  const pause = () => setPaused((live.isPaused = !isPaused));
  const [, title, List, One] = PAGES.find(([id]) => id === page) ?? PAGES[0];
  document.title = `${names[0] ?? title} · Simpul`;
  return html`<header>
      <a class="brand" href="#/now">Simpul</a>
      <nav aria-label="Pages">
        ${PAGES.map(([id, label]) => html`<a href=${`#/${id}`} aria-current=${id === page ? "page" : undefined}>${label}</a>`)}
        <a href=${`${BASE}docs/index.md`}>Manual</a>
      </nav>
      <button aria-pressed=${isPaused} onClick=${pause}>${isPaused ? "Resume updates" : "Pause updates"}</button>
      <${KeyForm} />
    </header>
    <${Banner} />
    <main tabindex="-1">
      <h1>${One && names.length ? html`<${Whole}>${visibleName(names[0])}<//>` : title}</h1>
      ${One && names.length ? html`<${One} key=${names[0]} names=${names} />` : html`<${List} key=${names[0]} names=${names} />`}
    </main>`;
}

startHealthChecks();
document.body.replaceChildren();
render(html`<${Console} />`, document.body);
