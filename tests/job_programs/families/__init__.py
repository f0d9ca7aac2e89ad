"""Generated families of sagas, with an operator's commands and deploys. Only the order of their effects is checked.

    python -m tests.job_programs --families --seeds 100
    python -m tests.job_programs --families --seeds 20 --release COMMIT    # on the node and workers of a release

    scenario.py   makes orders with children, grandchildren and cleanups, and decides how they fail
    driver.py     enqueues the orders, and redrives, restarts, cancels or purges their dead letters
    trial.py      sends commands and deploys while a step has its effect
    ledger.py     reads from the history whose effects happened in which order
    rules.py      checks that order

Delays only give a faulty cluster the time to show its fault. The rules hold for any timing.
"""
