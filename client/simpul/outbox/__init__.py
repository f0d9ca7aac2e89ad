"""What the outboxes of Django and SQLAlchemy share: the rows, and the relay that publishes and deletes them.

A row exists from the caller's transaction until the cluster has confirmed the end of its job. It has the job's id, and
the job is kept after its end. So publishing a row twice adds one job, and callers and relays need no lock.
The row of a signal stays until its job has ended, too. A job ignores a repeated signal.
"""
