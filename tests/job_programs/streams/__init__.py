"""Generated jobs that emit, on real workers that are killed and frozen. A reader's text must equal the job's result.

To add a client, write a worker that follows `plans.py`, and give it a row in `WORKERS` of `test_streams.py`.
"""
