"""With a fresh worker after every call, a program has the ledger of a run that is never interrupted, or it stops.

    python -m tests.job_programs.replays.fresh_workers --seeds 50 --worker typescript --shrink
    python -m tests.job_programs.replays.fresh_workers --examples --release COMMIT    # on the workers of a release

    generator.py   makes the program of a seed
    examples.py    has a small program for each rule of a replay
    model.py       computes the ledger of the uninterrupted run, and the stops that the program justifies
    single_run.py  forks a worker for one delivery. single_run.mjs is such a worker in TypeScript
    trial.py       runs a job on those workers, and plays its signals, children and cleanups
    judge.py       compares the outcome with the model
    shrinking.py   removes operations from a program while it still fails

Each delivery gets a new process, so no class, cache or hook of an earlier run is left. A worker kills itself when a
call has returned for the first time, except beside other branches. Each program also runs without those kills.
"""
