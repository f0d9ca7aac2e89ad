// For the manual's viewer, which has no npm package of its own. `make js-lint` uses it from the repository's root.

import js from "@eslint/js";

const browser =
  "AbortController addEventListener clearTimeout confirm console document fetch history innerWidth location scrollTo scrollY setTimeout URL URLSearchParams";
const globals = Object.fromEntries(browser.split(" ").map((name) => [name, "readonly"]));

export default [js.configs.recommended, { languageOptions: { globals } }];
