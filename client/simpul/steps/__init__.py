"""Durable steps. `running_job` and `step_variants` have the methods that a job calls, `job_calls` performs them in
blocking or async code, and `steps` takes each call through these packages:

    calls/       steps with retries, children and cleanups, which have a flow of their own
    replay/      is the call new, replayed or repeated? Must the job wait for other code?
    failures/    has the job reacted to a step's error, so that every run must get it?
    signals/     which signal of a queue is next?
    waiting/     which outcome returns next, and when is the job suspended?
    storage/     what is in the journal, and how is it written?
    lifecycle/   may a call start? Does the delivery end with a suspension, an ack or a nack?
    streams/     what goes to the job's stream?

`sending` lets a client ask `replay/sent_messages` whether a message outside of steps was sent by an earlier run.

For example, `RunningJob.await_signal` goes through these calls:

    Run.start                   refuses the call if the run is ending
    Steps.pause                 loads the journal and reserves the name. It returns a stored outcome, in order
    OpenCalls.await_outcome     waits until the run is idle
    DeliveryState.exclusively   keeps new steps from starting
    Suspender.suspend           sends /queue/suspend, and returns an outcome or raises Suspended
"""
