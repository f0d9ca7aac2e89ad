# Tests that install Simpul, upgrade it, or run it on hosts and in containers.
.PHONY: install-test wheels-test windows-test upgrade-test hosts-test compose-test kubernetes-test pods-test

##@ Tests of installation and deployment

install-test: $(VENV)/.test redis  ## Install with pip in each way, at the lowest versions allowed; needs a package index
	@echo "install-test"; $(BIN)/python -m pytest -q -p no:cacheprovider tests/install/with_pip.py $(ARGS)

wheels-test: $(VENV)/.core uv  ## Check that the packages of make run and make test have wheels for Macs and Arm Linux; needs a package index
	@$(BIN)/python -m pytest -q -p no:cacheprovider tests/install/wheels.py $(ARGS)

windows-test: $(VENV)/.test redis  ## The client and its commands on Windows's Python; needs Wine and micromamba; ARGS="-k ctrl_c" chooses
	@$(BIN)/python -m pytest -q -p no:cacheprovider $(addprefix tests/systems/wine/,commands.py interrupts.py queue_work.py first_steps.py) $(ARGS)

upgrade-test: $(VENV)/.test redis  ## Upgrade a cluster of the last release to this checkout, node by node and under load
	@$(BIN)/python -m tests.upgrade.roll $(ARGS)

hosts-test: $(VENV)/.test  ## Run the operator's guide on three systemd containers; needs root, Debian and debootstrap; ARGS="-k TestGroupOfPreviousRelease" chooses
	@$(BIN)/python -m pytest -q -x -p no:cacheprovider tests/hosts/scenarios.py tests/hosts/upgrades.py tests/hosts/restores.py $(ARGS)

compose-test: $(VENV)/.test $(VENV)/.locust  ## The Compose files on the engine that DOCKER_HOST names; needs ports 8001-8003 and 9001-9003
	@folder=$$(mktemp -d -t simpul-compose-test.XXXXXX) || exit; trap : INT TERM; \
	if $(BIN)/python -m pytest -q -x -p no:cacheprovider --basetemp="$$folder" tests/containers/compose*.py tests/containers/restore_compose.py $(ARGS); then rm -rf "$$folder"; \
	else echo "The logs of the containers are kept in $$folder/logs" >&2; exit 1; fi

kubernetes-test: $(VENV)/.test build/kubernetes helm  ## Apply the manifests to a kube-apiserver of its own; needs micromamba
	@PATH="$(CURDIR)/build/kubernetes/bin:$$PATH" $(BIN)/python -m pytest -q -p no:cacheprovider tests/containers/kubernetes.py $(ARGS)

pods-test: $(VENV)/.test  ## The manual with real pods; needs helm, KUBECONFIG and ARGS="--kube-context=NAME --image=NEW --previous-image=OLD"
	@$(BIN)/python -m pytest -q -x -rfEP -p no:cacheprovider tests/containers/*pods.py $(ARGS)

build/kubernetes:
	@micromamba create -y -q -p $(CURDIR)/$@ --override-channels -c conda-forge etcd kubernetes-server kubernetes-client || { rm -rf $@; exit 1; }
