"""A simulator of the whole service: three nodes on virtual time, a real Valkey, and one seed that decides everything.

A client is a coroutine that runs on a machine of the simulated network; a fault is a call. See test_effort.py:

    with simulated_cluster(seed, valkey) as cluster:      # in a fork: see forks.py
        cluster.start()
        cluster.run_until(lambda: cluster.leader, "a leader")
        cluster.clients.start(my_client(Http(cluster.nodes[0].url)))   # any code that awaits, asyncio's own included
        cluster.nodes[1].crash(); cluster.network.cut("n1", "redis"); cluster.nodes[2].machine.clocks.run_at(1.02)
        cluster.world.run_until(30 * S)                   # microseconds; `world.note(...)` writes into the trace

`await cluster.network.injection_points.next(loop, trigger)` returns when something is on its way to a node that does not know it
yet, such as the answer of a script. It is held for 2 ms of virtual time or longer, in which a fault can strike.

Many runs can go on from one cluster that serves already: `Checkpoint(cluster).run(seed, simulate)`, see start.py.

What a whole run is: plan.py draws its faults and clients, life.py lets them live, sweep.py does so for many seeds. A
new fault goes into faults.py, a new client into clients/, a new rule into judge.py.
"""
