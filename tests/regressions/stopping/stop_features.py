"""The releases that added the parts of a worker's stop."""

from tests.regressions.features import has_features_of, since

_STOP_TIMEOUT_VERSION = "0.12.0"

HAS_STOP_TIMEOUT = has_features_of(_STOP_TIMEOUT_VERSION)
needs_stop_timeout = since(_STOP_TIMEOUT_VERSION, "the stop timeout")
needs_kill = since("0.13.0", "the kill of a stopped job's commands")
