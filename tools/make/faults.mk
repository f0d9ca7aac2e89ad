# Simulators, models, mutants, fuzzing, and real clusters under faults.
.PHONY: simulate-raft simulate mutants model job-programs fuzz chaos second-faults sick-disks

##@ Generated tests and fault injection

SEEDS ?= 10000
simulate-raft: $(VENV)/.test  ## The Raft simulator over SEEDS=10000 seeds; a failure prints the command that replays it
	@$(BIN)/python -m tests.server.raft.simulator --seeds $(SEEDS) $(ARGS)

simulate: SEEDS := 1000
simulate: $(VENV)/.test redis  ## The whole service in a simulator, SEEDS=1000 runs with clients and faults; a failure prints its timeline
	@$(BIN)/python -m tests.simulator --seeds $(SEEDS) $(ARGS)

mutants: $(VENV)/.test redis  ## Mutation testing: check that a test kills each mutant of the source; ARGS="lua/lock" chooses some
	@$(BIN)/python -m tests.mutation $(ARGS)

model: $(VENV)/.test redis  ## Random use of locks, queues and groups, compared with models, 100 000 steps each; ARGS="--steps 20000 --only modes"
	@$(BIN)/python -m tests.model $(ARGS)

job-programs: SEEDS := 100
job-programs: $(VENV)/.test redis js  ## Generated durable jobs on real workers under faults, SEEDS=100; a failure prints the command that replays it
	@$(BIN)/python -m tests.job_programs --seeds $(SEEDS) $(ARGS)

fuzz: $(VENV)/.test redis  ## Compare the responses of the HTTP fast path and of ASGI to random requests; ARGS="--seed 7" repeats one
	@$(BIN)/python -m tests.server.http.protocol.fuzz $(ARGS)

chaos: SEEDS := 60
chaos: $(VENV)/.test redis js  ## Real clusters under faults, SEEDS=60 runs; ARGS="--nemesis flushall" or ARGS=--group chooses some
	@$(if $(ARGS),,$(BIN)/python -m pytest -q tests/chaos/self_tests/test_nemeses.py &&) $(BIN)/python -m tests.chaos --seeds $(SEEDS) --history build/chaos $(ARGS)
	@$(if $(ARGS),,$(BIN)/python -m tests.chaos --group --first $(SEEDS) --seeds $(SEEDS) --history build/chaos)
	@$(if $(ARGS),,$(BIN)/python -m tests.chaos.second_faults --seeds $(SEEDS))

second-faults: $(VENV)/.test redis js  ## All named scenarios of a second fault during a failover; needs HAProxy and Linux namespaces
	@$(BIN)/python -m tests.chaos.second_faults --seeds 0 $(ARGS)

sick-disks: $(VENV)/.test redis  ## `simpul up --replicas 2` under locust, while each disk in turn is slow, full and healthy; needs Linux
	@$(BIN)/python -m tests.chaos.sick_disks $(ARGS)
