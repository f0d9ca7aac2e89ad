"""Generated races and gathers must do what the same function does if it is never suspended.

    python -m tests.job_programs.races --seeds 300 --worker typescript
    python -m tests.job_programs.races --release      # compares with the last release instead

    program.py      makes the program and the signals of a seed
    pitfalls.py     adds a mistake to it, which must cause its warning and change nothing else
    interpreter.py  interprets a program, as does interpreter.mjs
    oracle.py       runs that interpreter once in memory, on virtual time
    trial.py        runs it on worker.py or worker.mjs and a node whose clock it moves, and compares the two
    comparison/     runs it on the nodes and workers of two releases

Times are whole hours, so the real time that steps and faults take does not show.
"""
