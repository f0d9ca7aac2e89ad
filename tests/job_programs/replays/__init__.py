"""A replay of a generated program must do what its first run did, or stop. A ledger of effects decides.

    python -m tests.job_programs.replays --seeds 300 --worker typescript    # `try`, `finally` and timeouts
    python -m tests.job_programs.replays.fresh_workers --seeds 50           # a new process after every call

    program.py         has the operations, and makes a seed's program of handlers and timeouts
    interpreter.py     interprets programs with asyncio or in a blocking function, as does interpreter.mjs
    library_errors.py  raises and reads the errors of real libraries, as does library_errors.mjs
    job_files.py       holds what outlasts a worker's process, such as the ledger
    worker.py          runs jobs until it is killed, as does worker.mjs
    ledger.py          has the rules for the ledger of a program of handlers and timeouts
    trial.py           runs a batch of those programs on one worker process
    fresh_workers/     compares programs of all operations with a run that is never interrupted

The rules hold for every order of concurrent steps, and whether or not a timer fires.
"""
