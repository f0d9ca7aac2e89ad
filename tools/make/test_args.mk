# Chooses TEST_TARGET, which `make test` runs: the one with the smallest environment that the paths in ARGS need.

# The quick tests in these folders need only the core environment, like those of tests/core.txt.
CORE_FOLDERS := tests/lua tests/model
CORE_FOLDERS += $(addprefix tests/server/,access api cache cli decisions development duties lock queue runtime settings store tls)
CORE_FOLDERS += $(addprefix tests/server/http/,cache lock queue)
core_paths = $(CORE_FOLDERS) $(shell grep '^tests/' tests/core.txt)
core_patterns = $(foreach path,$(core_paths),$(path) $(path)/% $(path)::%)

# The words of ARGS that can add tests to the run. The paths after --ignore and --deselect cannot.
unquoted_args = $(strip $(subst ',,$(subst ",,$(ARGS))))
joined_args = $(subst --ignore ,--ignore=,$(subst --ignore-glob ,--ignore-glob=,$(subst --deselect ,--deselect=,$(unquoted_args))))
may_be_path = $(or $(findstring /,$(1)),$(filter tests .,$(1)))
chosen_paths = $(foreach argument,$(filter-out -%,$(joined_args)),$(if $(call may_be_path,$(argument)),$(argument:./%=%)))
# With one of these characters, only the shell or pytest can tell which paths are meant.
indirect_paths = $(strip $(foreach mark,.. $$ ` @,$(findstring $(mark),$(ARGS))))
needs_only_core = $(if $(indirect_paths)$(filter-out $(core_patterns),$(chosen_paths)),,$(strip $(chosen_paths)))

TEST_TARGET = $(if $(ARGS),$(if $(needs_only_core),test-in-core-environment,test-full),test-core)
