"""Generated programs with `try`, `finally` and timeouts around steps must stay on the branch that they have taken.

    python -m tests.job_programs.handlers --seeds 300 --worker typescript

    program.py   makes the program of a seed
    worker.py    interprets programs with asyncio or in a blocking function, as does worker.mjs in TypeScript
    ledger.py    has the rules for the effects that a job has written down
    trial.py     runs a batch of programs on a worker process

The rules hold for every order of concurrent steps, and whether or not a timer fires.
"""
