# The measurements that loadtest/README.md describes.
.PHONY: bench

##@ Benchmarks

bench: $(VENV)/.test $(VENV)/.load redis  ## The measurements of docs/performance.md; ARGS="peers jobs" chooses some, ARGS="--against main" compares
	@$(BIN)/python -m loadtest $(ARGS)
