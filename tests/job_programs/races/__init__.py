"""Generated races and gathers must do what the same function does if it is never suspended.

    python -m tests.job_programs.races --seeds 300 --worker typescript
    python -m tests.job_programs.races --release 6bc2e899       # finds the wrong winners of 0.8.0

    program.py    makes the program and the signals of a seed
    worker.py     interprets a program, as does worker.mjs
    oracle.py     runs that interpreter once in memory, on virtual time
    trial.py      runs it on a worker and a node whose clock it moves, and compares the two

Times are whole hours, so the real time that steps and faults take does not show.
"""
