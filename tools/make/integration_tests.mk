# The test suites of other projects, and clients from their generators, run against Simpul.
.PHONY: celery-test django-test clients

##@ Tests of integrations

celery-test: $(VENV)/.test redis  ## Celery under faults, then its own tests from the package index; ARGS="canvas --on-redis" chooses
	@$(if $(ARGS),,$(BIN)/python -m pytest -q tests/celery/scenarios.py &&) $(BIN)/python -m tests.celery $(ARGS)

django-test: $(VENV)/.test redis  ## Django's own tests of caches and sessions, from the package index; ARGS="-k touch" chooses
	@$(BIN)/python -m tests.django $(ARGS)

clients: $(VENV)/.test redis  ## Generate clients from the OpenAPI document, and run each against a cluster; needs Node.js
	@$(BIN)/python -m tests.generated_clients
