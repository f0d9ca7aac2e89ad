# Installs programs that the tests start. Those from conda-forge and npm go into build/.
.PHONY: redis servers node bun helm etcd uv axe pyright

##@ Optional programs for the tests

redis: | $(BIN)/python
	@tools/get-redis $(VENV)

SERVERS := redis-6.2 redis-8 valkey-9
servers: $(SERVERS:%=build/servers/%)  ## Install the oldest and the newest Redis and Valkey for the tests; needs micromamba

OTHER_PYTHONS := $(addprefix build/python-,$(MIDDLE) $(NEWEST) $(NEXT))
build/python: PYTHON_VERSION := 3.11
$(OTHER_PYTHONS): PYTHON_VERSION = $(@:build/python-%=%)
build/python $(OTHER_PYTHONS):
	@echo "installing python"; mkdir -p build
	@micromamba create -y -q -p $(CURDIR)/$@ --override-channels -c conda-forge python=$(PYTHON_VERSION) > build/python.log 2>&1 \
	|| { cat build/python.log; rm -rf $@; exit 1; }

build/servers/%:
	@echo "installing $*"; mkdir -p build
	@micromamba create -y -q -p $@ --override-channels -c conda-forge $(subst -,-server=,$*) > build/servers.log 2>&1 \
	|| { cat build/servers.log; rm -rf $@; exit 1; }

node:  ## Install Node.js 20 for the TypeScript client, where the machine has none; needs micromamba
	@mkdir -p build; tools/has-node || micromamba create -y -q -p $(CURDIR)/build/node --override-channels -c conda-forge nodejs=20

bun:  ## Install Bun for a test of the TypeScript client; needs micromamba
	@mkdir -p build; command -v bun > /dev/null || micromamba create -y -q -p $(CURDIR)/build/bun --override-channels -c conda-forge bun

helm:  ## Install Helm for the tests of the chart; needs micromamba
	@mkdir -p build; command -v helm > /dev/null || micromamba create -y -q -p $(CURDIR)/build/helm --override-channels -c conda-forge kubernetes-helm

etcd:  ## Install etcd, a peer of make bench; needs micromamba
	@mkdir -p build; [ -x build/etcd/bin/etcd ] || micromamba create -y -q -p $(CURDIR)/build/etcd --override-channels -c conda-forge etcd

uv:  ## Install uv for make wheels-test; needs micromamba
	@mkdir -p build; command -v uv > /dev/null || micromamba create -y -q -p $(CURDIR)/build/uv --override-channels -c conda-forge uv

AXE := axe-core@4.14.1
axe:  ## Install axe-core for the accessibility tests of the console; needs Node.js
	@$(call with_node,npm install --prefix build/axe --prefer-offline --loglevel error --no-audit --no-fund --ignore-scripts $(AXE) > /dev/null)

PYRIGHT := pyright@1.1.414
pyright:  ## Install pyright for the tests of the client's types; needs Node.js
	@$(call with_node,npm install --prefix build/pyright --prefer-offline --loglevel error --no-audit --no-fund --ignore-scripts --omit=optional $(PYRIGHT) > /dev/null)
