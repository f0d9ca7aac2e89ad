"""Durable steps. `running_job` has the methods that a job calls, and `steps` takes each call through these modules:

    names        is the call new, replayed or repeated?
    journal      what is stored, and how is it written?
    open_calls   what does the job await?
    idleness     can anything else still run?
    suspender    which request suspends or postpones the job?
    step_order   which stored outcome returns next? For a late worker, `backlog` says which is stored next.
    run          when has the run ended, so that the worker acks or nacks?

For example, `RunningJob.await_signal` calls `Steps.pause`, which reserves the name. Unless the journal has the outcome,
`OpenCalls.await_outcome` waits until the run is idle, and then `Suspender.suspend` sends /queue/suspend.
"""
