"""Keeps a job on the branch that it took after a step failed or was cancelled.

caught_failures   when is such a failure stored, and how is it replayed?
reactions         which calls may be a reaction to a failure? `thread_work` answers that for pools.
error_copies      what is stored of an error? `redaction` recognizes the secrets.
replayed_errors   makes an error of that copy again. Objects inside it become `stand_ins`.
late_classes      has a replayed error missed its handler, because its class was defined afterwards?
cancelled_replays has a cancellation kept a stored outcome from the job?
stored_errors     what happens to a job that raises after a stored failure?
"""
