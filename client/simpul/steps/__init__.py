"""Durable steps. `running_job` has the methods that a job calls, and `steps` takes each call through these modules:

    names        is the call new, replayed or repeated?
    journal      what is stored, and how is it written? Its parts are `entries`, `failure_entries` and `writer`.
    open_calls   what does the job await?
    idleness     can anything else still run? `busy_locks` bounds the wait for locks.
    step_order   which stored outcome returns next? For a late worker, `backlog` says which is stored next.
    delivery     is the job suspended, acked or nacked?
    step_gate    may a new step begin after the worker's time budget?
    failures/    has the job reacted to a step's error, so that every run must get it?
    misfits      must the job wait for other code? `refusals` names such errors, and `refused_steps` stores them.
    streams/     what goes to the job's stream?

For example, `RunningJob.await_signal` goes through these calls:

    Run.start                   refuses the call if the run is ending
    Steps.pause                 loads the journal and reserves the name. It returns a stored outcome, in order
    OpenCalls.await_outcome     waits until the run is idle
    DeliveryState.exclusively   keeps new steps from starting
    Suspender.suspend           sends /queue/suspend, and returns an outcome or raises Suspended
"""
