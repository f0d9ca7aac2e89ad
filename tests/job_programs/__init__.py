"""A property test of durable jobs: generated programs run on real workers under faults, and a model checks them.

    python -m tests.job_programs --seeds 100            # a batch
    python -m tests.job_programs --seed 17 --show       # one scenario, with its history
    python -m tests.job_programs --release COMMIT       # on the Python workers of a release

    scenario.py   makes the jobs, the workers and the faults of a seed. A program is JSON
    workers/      the interpreters of programs, for each kind of worker
    proxy.py      stands between the workers and the node. It records their requests, and triggers the faults
    driver.py     acts as the user: enqueues, signals, redrives, and reads the results
    trial.py      runs one scenario, and injects its faults
    history.py    has the events of a trial
    model.py      checks them, with saga_rules.py. Both read them by delivery, from runs.py
    families/     has scenarios and rules of its own, for the order of effects in sagas
    races/        compares races and gathers with the same function in memory
    replays/      has handlers, helpers, sets, locks and messages outside of steps, and a ledger of their effects
    single_runs.py  lets the last two run one delivery at a time, each on a worker of their choice

A seed decides the scenario, and events of the run trigger its faults. The order of concurrent events may still differ
between two runs, so replay a rare failure with `--repeat`.

To add an operation, teach it to the generator, the three interpreters, and `allowed_values` of the model.
"""
