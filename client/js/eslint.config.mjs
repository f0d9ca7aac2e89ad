import { readdirSync } from "node:fs";
import { URL } from "node:url";

import js from "@eslint/js";
import ts from "typescript-eslint";

/** The folders of src/. Each imports only from the layers after its own. A folder that is not listed imports none. */
const LAYERS = [
  ["client"],
  ["outbox"],
  ["worker"],
  ["steps"],
  ["tasks"],
  ["lock", "queue"],
  ["cache"],
  ["transport"],
  ["common"],
];

/** `depth` is 1 for the files of the folder itself, and 2 for those of its subfolders. */
function importsRunDownwards(folder, depth) {
  const layer = LAYERS.findIndex((folders) => folders.includes(folder));
  const below = layer === -1 ? [] : LAYERS.slice(layer + 1).flat();
  const pattern = {
    regex: `^(\\.\\./){${depth}}(?!(${[...below, "openapi"].join("|")})(/|$))`,
    message: "Imports run downwards: see LAYERS in eslint.config.mjs.",
  };
  const files = [`src/${folder}${"/*".repeat(depth)}.ts`];
  return { files, rules: { "no-restricted-imports": ["error", { patterns: [pattern] }] } };
}

const folders = readdirSync(new URL("src", import.meta.url)).filter((name) => !name.endsWith(".ts"));

export default ts.config(
  { ignores: ["dist", "src/openapi.ts"] },
  js.configs.recommended,
  {
    files: ["src/**/*.ts"],
    extends: [ts.configs.recommendedTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
  },
  folders.flatMap((folder) => [importsRunDownwards(folder, 1), importsRunDownwards(folder, 2)]),
);
