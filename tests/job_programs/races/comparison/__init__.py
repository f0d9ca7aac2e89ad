"""A job must have the same effects, at the same times, as on the last release. Only listed corrections may differ.

    examples.py     fixed programs. One that the last release runs wrongly names its correction
    single_run.py   a worker that runs one delivery on request, as does single_run.mjs
    ledger.py       runs a program on one node and a rotation of such workers, and records its effects
    judge.py        does that for each mix of the two releases, and compares the ledgers

No verdict depends on the machine's speed: the node's clock moves only between runs, and the workers' waits of 1 s,
for a lock call or for the steps after an earlier event, are raised to an hour.
"""
