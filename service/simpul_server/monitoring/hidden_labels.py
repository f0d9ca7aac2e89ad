"""Replaces the names in the labels of a metric that a caller may not see."""

from collections.abc import Iterator
from copy import copy

from prometheus_client.core import Metric

from simpul_server.api.visibility import ALL_NAMES, VisibleNames
from simpul_server.runtime.prometheus_helpers import gauges

_LABELS_IN_TOPIC = ("subscription", "task")
_LEADER = "leader"
_NAMES_HIDDEN = "simpul_names_hidden"


def visibility_metrics(names: VisibleNames = ALL_NAMES) -> Iterator[Metric]:
    """A rule that matches a name does not match its pseudonym, so an alert must be able to notice the change."""
    sees_all = names.sees("queue", "") and names.sees("lock", "")
    about = "1 if the key of this scrape gets pseudonyms for some topics or locks."
    return gauges((_NAMES_HIDDEN, about, int(not sees_all)))


def as_seen(metric: Metric, names: VisibleNames) -> Metric:
    """The same series, so that every alert still fires."""
    if names == ALL_NAMES:
        return metric
    if metric.name == _NAMES_HIDDEN:
        return next(visibility_metrics(names))
    seen = copy(metric)
    seen.samples = [sample._replace(labels=_labels_as_seen(sample.labels, names)) for sample in metric.samples]
    return seen


def _labels_as_seen(labels: dict[str, str], names: VisibleNames) -> dict[str, str]:
    if "topic" in labels:
        topic = labels["topic"]
        inner = {label: names.shown_in_topic(topic, labels[label]) for label in _LABELS_IN_TOPIC if label in labels}
        return {**labels, **inner, "topic": names.shown_topic(topic)}
    if "lock" in labels and not names.sees("lock", labels["lock"]):
        # The alert SimpulLockBlocked recognizes the lock of an election by the end of its name.
        is_election = labels["lock"].rpartition("-")[2] == _LEADER
        return {**labels, "lock": names.pseudonym(labels["lock"]) + (f"-{_LEADER}" if is_election else "")}
    return labels
