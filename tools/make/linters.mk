# The parts of `make linters`, and the build of the TypeScript client.
.PHONY: js lint types imports lua js-lint

LUA_DUMP := build/lua
JS := client/js

##@ While you change the code

with_node = if tools/has-node; then $(1); else echo "$@: SKIPPED, there is no Node 20 with npm (make node)"; fi
js:  ## Build the TypeScript client with tsc --strict; its types are made from docs/api_spec.yaml
	@$(call with_node,$(MAKE) -s $(JS)/dist/index.js)

lint: $(VENV)/.test  ## ruff check and ruff format --check
	@echo "lint"; $(BIN)/ruff check --quiet --output-format concise . && $(BIN)/ruff format --check --quiet .

mypy = $(BIN)/mypy --no-error-summary --platform $(1) --cache-dir .mypy_cache/$(1)
types: $(VENV)/.test  ## mypy --strict for Linux and macOS, and over the client for Windows
	@echo "types"; $(call mypy,linux) && $(call mypy,darwin) && $(call mypy,win32) --package simpul

imports: $(VENV)/.test  ## Modules import downwards only, and none imports a test module
	@echo "imports"; said=$$($(BIN)/lint-imports 2>&1) || { echo "$$said"; exit 1; }
	@$(BIN)/python -m tests.harness.suite.import_contract

lua: $(VENV)/.run  ## luacheck over the sources in lua/, and over the built scripts
	@rm -rf $(LUA_DUMP); $(BIN)/simpul scripts dump $(LUA_DUMP)
	@if command -v luacheck > /dev/null; then echo "lua"; luacheck --quiet --no-color lua $(LUA_DUMP); \
	else echo "lua: SKIPPED, luacheck is not installed (Debian: apt-get install lua-check)"; fi

VIEWER := service/simpul_server/console/static/manual
js-lint: js  ## eslint, prettier and a check for import cycles over the TypeScript client; lints the manual's viewer too
	@$(call with_node,echo "js-lint"; cd $(JS) && npm run --silent lint)
	@$(call with_node,$(JS)/node_modules/.bin/eslint --max-warnings 0 --config $(JS)/eslint.manual.mjs $(VIEWER))
	@$(call with_node,$(JS)/node_modules/.bin/prettier --check --log-level warn --config $(JS)/package.json $(VIEWER))

$(JS)/dist/index.js: $(JS)/node_modules/.package-lock.json $(wildcard $(JS)/src/*.ts $(JS)/src/*/*.ts $(JS)/src/*/*/*.ts) $(JS)/package.json $(JS)/tsconfig.json $(JS)/generate.mjs $(JS)/vendor.mjs $(JS)/bundle.mjs docs/api_spec.yaml
	@echo "js"; rm -rf $(JS)/dist; cd $(JS) && npm run --silent build

$(JS)/node_modules/.package-lock.json: $(JS)/package-lock.json
	@echo "installing the tools of the TypeScript client"; cd $(JS) && npm ci --loglevel error --no-audit --no-fund --ignore-scripts > /dev/null
