"""Keeps a job on the branch that it took after a step failed or was cancelled.

caught_failures   when is such a failure stored, and how is it replayed?
cancelled_replays has a cancellation kept a stored outcome from the job?
reactions         which calls may be a reaction to a failure? `thread_work` answers that for pools.
error_copies      what is stored of an error? `replayed_errors` makes an error of that again.
"""
