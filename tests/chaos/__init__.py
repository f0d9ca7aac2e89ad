"""Real clusters under faults: nemeses, the histories that clients record meanwhile, and what must hold in them.

This repeats the plan of a run, which gives another history:

    python -m tests.chaos --nemesis flushall --seed 17 --history build/chaos
"""
