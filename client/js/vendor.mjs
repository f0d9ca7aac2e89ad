// Copies the HTTP parser and its licence into dist/, and makes the CommonJS build import that copy. The ES modules
// have the parser inlined, because Vite cannot load a CommonJS file from a package that it inlines.
// The package then has no dependency, and installs offline. `bundleDependencies` would not do: pnpm deletes the
// node_modules of a package that it builds from git, and still takes such a dependency for included.
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";

const PARSER = "http-parser-js";
const folder = join("dist", "vendor", PARSER);

for (const name of ["http-parser.js", "http-parser.d.ts", "LICENSE.md"]) {
  cpSync(join("node_modules", PARSER, name), join(folder, name));
}

for (const name of readdirSync("dist", { recursive: true })) {
  if (!/\.(js|ts)$/.test(name)) continue;
  const file = join("dist", name);
  const path = relative(dirname(file), join(folder, "http-parser.js")).replaceAll(sep, "/");
  const specifier = path.startsWith(".") ? path : `./${path}`;
  writeFileSync(file, readFileSync(file, "utf8").replaceAll(`"${PARSER}"`, `"${specifier}"`));
}
