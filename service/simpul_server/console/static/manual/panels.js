// On a narrow screen, buttons in the header open the sidebar and the outline.

import { markCurrent } from "./dom.js";

const toggles = document.querySelectorAll(".toggle");
const openToggle = () => document.querySelector('.toggle[aria-expanded="true"]');

function openOnly(chosen) {
  for (const toggle of toggles) {
    const panel = document.querySelector(`.${toggle.dataset.panel}`);
    toggle.setAttribute("aria-expanded", toggle === chosen);
    panel.classList.toggle("open", toggle === chosen);
    if (toggle !== chosen) continue;
    const current = panel.querySelector("[aria-current]");
    markCurrent(panel, current, current?.getAttribute("aria-current"));
    panel.focus({ preventScroll: true });
  }
}

for (const toggle of toggles) toggle.addEventListener("click", () => openOnly(toggle === openToggle() ? null : toggle));
// Following a link moves the focus into the page too.
document.querySelector("main").addEventListener("focusin", () => openOnly(null));
addEventListener("keydown", (event) => {
  if (event.key !== "Escape") return;
  openToggle()?.focus();
  openOnly(null);
});
