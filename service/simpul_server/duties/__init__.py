"""Background tasks ("duties") of partitions, one in each file. A partition's owner runs them."""

from simpul_server.duties.scheduler import Duty, DutyAssignment, DutyScheduler

__all__ = ["Duty", "DutyAssignment", "DutyScheduler"]
