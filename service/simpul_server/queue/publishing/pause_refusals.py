"""Remembers which topics have lately refused messages on this node because publishing is paused, for the metrics."""

from simpul_server.runtime.clock import steady_s
from simpul_server.store.scripts.script_reply import Reply

SHOWN_S = 300.0
"""How long a refusal is shown. It is longer than the usual scrape intervals, so that a single refusal is scraped."""


class PauseRefusals:
    def __init__(self) -> None:
        self.topics_max = 0
        """The most topics that are remembered. The metrics set it."""
        self._refused_at_s: dict[str, float] = {}
        """The time of each topic's last refusal, oldest first."""

    def record_if_paused(self, reply: Reply, topic: str) -> None:
        """Call this with the refusal of every script that adds messages to a topic."""
        if reply.code != "topic_paused":
            return
        self._refused_at_s.pop(topic, None)
        self._refused_at_s[topic] = steady_s()
        if len(self._refused_at_s) > self.topics_max:
            del self._refused_at_s[next(iter(self._refused_at_s))]

    def recent_topics(self) -> list[str]:
        since_s = steady_s() - SHOWN_S
        return [topic for topic, at_s in self._refused_at_s.items() if at_s > since_s]
