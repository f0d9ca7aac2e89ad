"""A deterministic simulator of the whole service: three nodes on virtual time, a real Valkey, and one seed.

The simulated world:
    world, trace            virtual time, the event queue, the random generators, and the record of a run
    machine, loop, clocks   a machine, the event loop of its process, and its drifting clocks
    disk                    the storage of the Raft log
    network                 TCP between machines, built from pipe and transport
    node, fake_system       the real service on a simulated machine
    redis_server, redis/    a real Valkey, made deterministic
    replica_server          a replica of it, which is a model
    cluster                 three nodes, Redis, and a machine for clients

One run:
    plan                    draws the faults and the clients from the seed
    run                     executes a plan and returns a RunResult
    faults                  the faults (add a new fault here)
    operator_changes        changes of members, settings and scripts (releases) during the faults
    injection_points        holds a message in flight while a fault fires
    clients/, pace          the workloads (add a new client here), and how often they send
    checkers                the checks of the history (add a new rule here)
    recovery, leaks         the probes after the last fault, and the check of the final state

Many runs:
    sweep                   runs seeds in parallel, each in a fork (forks) of a booted cluster (checkpoint)
    cli                     `python -m tests.simulator`; it uses shrink, story and coverage
    known_bugs, patches     puts old bugs back in, to test the simulator itself

Scripted tests:
    timed                   `@on_virtual_time` gives a test a cluster; http and event_stream are its clients

Rules and clients that also work on real processes belong in tests/chaos. The simulator imports them from there.

test_recovery_cost.py shows how to drive a cluster directly.

Commands, which need Linux and a C compiler:
    python -m tests.simulator --seed 17 --story          repeats one run, given the same revision and release of Python
    make simulate SEEDS=1000 ARGS="--all --coverage"     shows which faults struck at which moments
    python -m tests.simulator.known_bugs --seeds 400     checks that it finds deliberate defects

Most faults strike while a message is in flight, which random timing would rarely hit. Rare races need a scripted test.

The simulator does not show uvloop, the kernel's sockets, SQLite, the files of Redis, Sentinel or Redis Cluster. Its
clients use no API keys, blocking client or event streams, and only tests/model checks the order of a wait queue.
"""
