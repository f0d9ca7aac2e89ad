# The runs of pytest, on this Python and on others.
.PHONY: test-core test-in-core-environment test-full test-slow test-release slow-tools test-middle-pythons
.PHONY: test-newest-python test-core-and-client test-full-newest-python newest-environment test-next-python
.PHONY: test-first-commands test-newest-libraries test-unpinned test-imitated-macos test-all check-release check-rest

# DURATIONS=15 prints the 15 slowest tests and files.
PYTEST := $(BIN)/python -m pytest -q --dist loadfile --no-loadscope-reorder $(if $(DURATIONS),--durations=$(DURATIONS))
CORE_FILES := $$(grep '^tests/' tests/core.txt)
test-core: $(VENV)/.core redis
	@$(PYTEST) -n 3 -m "not slow" $(CORE_FILES)
	@echo "More tests: make test-full (all logic, TypeScript, integrations), make test-slow (clusters under faults), make check (all of CI)"

test-in-core-environment: $(VENV)/.core redis
	@$(PYTEST) -n 3 -m "not slow" $(ARGS)

##@ More of the test suite (see tests/README.md)

test-full: $(VENV)/.test redis js  ## All tests that are not slow; installs the frameworks and the TypeScript tools; takes ARGS
	@$(PYTEST) -n 3 -m "not slow" $(ARGS)

SLOW_TOOLS := $(VENV)/.test $(VENV)/.test-slow $(VENV)/.load redis js axe pyright
test-slow: $(SLOW_TOOLS)  ## The slow tests of CI: real servers under faults, and repeats on other versions of Redis; ARGS chooses among all slow tests
	@$(PYTEST) -n 4 -m "$(if $(ARGS),slow,slow and not release)" $(ARGS)

test-release: $(SLOW_TOOLS)  ## The slow tests that CI leaves out
	@$(PYTEST) -n 4 -m release $(ARGS)

# .ci/run installs these while the tests of the newest Python run.
slow-tools: $(SLOW_TOOLS)

# Makes the target $(1) with the Python of version $(2), in an environment of its own, whose name ends with $(3).
# A recipe that calls this begins with +, because make does not see the recursion inside a variable.
on_python = if command -v micromamba > /dev/null; then echo "$(1) on Python $(2)"; $(MAKE) -s build/python-$(2) \
	&& $(MAKE) -s $(1) PYTHON="$(CURDIR)/build/python-$(2)/bin/python3" VENV=build/venv-$(2)$(3); \
	else echo "$(1) on Python $(2): SKIPPED, there is no micromamba"; fi

MIDDLE := 3.12 3.13
test-middle-pythons:  ## The core tests on Python 3.12 and 3.13; needs micromamba
	+@code=0; for version in $(MIDDLE); do $(call on_python,test-core,$$version) || code=1; done; exit $$code

NEWEST := 3.14
test-newest-python:  ## The core, Django 6 and the tests of asyncio's internals on Python 3.14; ARGS chooses among the tests of test-full; needs micromamba
	+@$(call on_python,$(if $(ARGS),test-full,test-core-and-client),$(NEWEST))

ASYNCIO_FILES := $$(grep -rl --include='test_*.py' asyncio_internals tests/client tests/regressions)
test-core-and-client: $(VENV)/.test $(VENV)/.test-slow redis js
	@$(PYTEST) -n 4 -m "not slow or (asyncio_internals and not release)" $(ASYNCIO_FILES) tests/client/django $(CORE_FILES)

test-full-newest-python:
	+@$(call on_python,test-full,$(NEWEST))

# .ci/run installs this while the linters run.
newest-environment:
	+@$(call on_python,build/venv-$(NEWEST)/.test build/venv-$(NEWEST)/.test-slow,$(NEWEST))

NEXT := 3.15
test-next-python:  ## make run and make test on Python 3.15; needs micromamba, and Rust below glibc 2.39
	+@$(call on_python,test-first-commands,$(NEXT))

test-first-commands: test-core
	@$(BIN)/python -m pytest -q -p no:cacheprovider tests/install/make_run.py

test-newest-libraries:  ## The tests of tests/private_names.txt, on the newest libraries instead of the pinned ones; needs micromamba
	+@$(call on_python,test-unpinned,$(NEWEST),-unpinned)

# Upgrades the packages of VENV, so it needs an environment of its own.
UNPINNED_PACKAGES := -e '.[celery,django,sqlalchemy,tracing]' $$(grep -v -e '^\#' -e '^tests/' tests/private_names.txt)
test-unpinned: $(VENV)/.test redis
	@echo "upgrading the libraries"; PINS_FILE=/dev/null $(PIP_INSTALL) --upgrade --upgrade-strategy eager $(UNPINNED_PACKAGES)
	@grep '^Successfully installed' $(VENV)/install.log
	@$(PYTEST) -n 3 $$(grep '^tests/' tests/private_names.txt)

test-imitated-macos:  ## The core tests on a Python that lacks what macOS lacks; needs Linux
	@PYTHONPATH="$(CURDIR)/tests/systems/macos" $(MAKE) -s test-core

# With ARGS, test-slow includes the tests of test-release.
test-all: test-full test-slow $(if $(ARGS),,test-release) test-middle-pythons test-full-newest-python install-test  ## make test-full (also on Python 3.14), test-slow, test-release, test-middle-pythons and install-test

check-release:  ## What CI has no time for: full matrices, further seeds and faults, older releases, a rolling upgrade, benchmark smoke runs, Python 3.12 to 3.15, the newest libraries, other systems
	@$(MAKE) --no-print-directory --keep-going test-release test-middle-pythons test-full-newest-python test-next-python \
	test-newest-libraries test-imitated-macos wheels-test windows-test upgrade-test second-faults

check-rest: linters test-slow install-test  ## All of make check except test-full and the tests on other versions of Python
