# The version, the packages and the image. Nothing is published.
.PHONY: version dist image

##@ Releases

version: $(VENV)/.test  ## Set the version everywhere: make version VERSION=1.2.3
	@$(BIN)/python -m tools.set_version $(VERSION) && $(BIN)/python -m tools.generate

dist: | $(BIN)/python  ## Build both wheels and the npm package into dist/
	@rm -rf dist $(JS)/dist; PIP_CONSTRAINT=constraints.txt $(BIN)/python -m pip wheel -qq --disable-pip-version-check --no-deps -w dist . ./client
	@cd $(JS) && npm pack --loglevel error --pack-destination $(CURDIR)/dist > /dev/null
	@ls dist

image:  ## Build the image simpul:local; SIMPUL_IMAGE gives it another name
	@docker compose -f docker/docker-compose.yml build
