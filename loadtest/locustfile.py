"""Users of the API for locust: `locust -f loadtest/locustfile.py [User …] --headless -u 50 -r 50 -t 60s --host URL`.

Without names all kinds of users run. `--host` takes several URLs with commas between them; users are
spread over them. A request without a response counts as a failure, and its user moves to the next URL. Every response
is checked for its shape, not only for its status.

OriginalClient is the scenario of the service this one grew from, with its very requests.

When a run stops, it deletes its own topics. From the topic `t` it removes only the messages that it published.
"""

import logging
import os
import re
import signal
from collections.abc import Callable
from functools import cache, wraps
from itertools import count, cycle, islice
from random import choice, randrange
from typing import Any

import gevent
from gevent.pool import Group
from locust import FastHttpUser, between, events, task
from locust.contrib.fasthttp import FastHttpSession, LocustBadStatusCode
from locust.env import Environment
from locust.event import EventHook
from locust.runners import WorkerRunner

Fits = Callable[[dict[str, Any]], bool]

DEFAULT_HOST = "http://127.0.0.1:8001"
RUN = os.urandom(4).hex()
SHARED_TOPIC = "t"
TOPIC_COUNT = 8
KEYS = tuple(f"load-{RUN}-{number}" for number in range(200))
RESOURCES = tuple(f"load-{RUN}-{number}" for number in range(50))
TASK_WAIT_S_MAX = 5
CLEANUP_S_MAX = 15
CLEANUP_REQUEST_S_MAX = 3
IDS_PER_PURGE = 1000
_numbers = count()
log = logging.getLogger("simpul.load")


class CleanupFailed(Exception):
    """A node refused a request of the cleanup, or the time is up."""


class Backlog:
    """What this process has published and must remove."""

    def __init__(self) -> None:
        self.hosts: list[str] = []
        self.tasks = Group()
        self.topics: set[str] = set()
        self.shared_ids: set[str] = set()
        self.unconfirmed_publishes = 0
        """Those to the shared topic that returned no id."""

    def remove(self, **_: Any) -> None:
        self.tasks.join(TASK_WAIT_S_MAX)
        self.tasks.kill()
        try:
            with gevent.Timeout(CLEANUP_S_MAX, CleanupFailed(f"timed out after {CLEANUP_S_MAX} s")):
                self._delete_topics()
                self._purge_shared_topic()
        except CleanupFailed as error:
            log.warning("The cleanup failed: %s", error)
        if self.topics:
            log.warning("Remove these topics with POST /queue/delete: %s", " ".join(sorted(self.topics)))
        if remaining := len(self.shared_ids) + self.unconfirmed_publishes:
            log.warning('Up to %d messages {"x": 1} of this run remain in the topic %s', remaining, SHARED_TOPIC)
        self.topics, self.shared_ids, self.unconfirmed_publishes = set(), set(), 0

    def _delete_topics(self) -> None:
        for topic in sorted(self.topics):
            while self._request("/queue/delete", topic=topic, force=True).get("deleted") is False:
                pass
            self.topics.discard(topic)

    def _purge_shared_topic(self) -> None:
        if not self.shared_ids:
            return
        subscriptions = self._request(f"/queue/{SHARED_TOPIC}").get("subscriptions", {})
        while ids := list(islice(self.shared_ids, IDS_PER_PURGE)):
            for subscription in (None, *subscriptions):
                self._purge(ids, topic=SHARED_TOPIC, subscription=subscription)
            self.shared_ids.difference_update(ids)

    def _purge(self, ids: list[str], **queue: str | None) -> None:
        while True:
            purged = self._request("/queue/purge", ids=ids, **queue)
            for message_id in purged.get("inflight", ()):
                self._request("/queue/cancel", id=message_id, **queue)
            if not purged.get("more"):
                return

    def _request(self, path: str, **body: Any) -> dict[str, Any]:
        """Tries each host in turn, outside the statistics. Returns {} for something that is already gone."""
        while True:
            session = FastHttpSession(self.hosts[0], request_event=EventHook(), user=None)
            with gevent.Timeout(CLEANUP_REQUEST_S_MAX, False):
                response = session.post(path, json=body) if body else session.get(path)
                if response.status_code == 200 and not getattr(response, "error", None):
                    return dict(response.json())
                if response.status_code == 404 and '_unknown"' in (response.text or ""):
                    return {}
                if 400 <= response.status_code < 500 and response.status_code != 429:
                    raise CleanupFailed(f"{path} got {response.status_code}: {response.text}")
            self.hosts = [*self.hosts[1:], self.hosts[0]]
            gevent.sleep(0.2)


def handle_ctrl_c_outside_tasks(**_: Any) -> None:
    """Raises KeyboardInterrupt in locust's main greenlet. Python would raise it in whichever task is running."""
    if signal.getsignal(signal.SIGINT) is signal.default_int_handler:
        gevent.signal_handler(signal.SIGINT, gevent.kill, gevent.getcurrent(), KeyboardInterrupt)


def describe_target(host: str, simpul_url: str) -> str:
    """SIMPUL_URL may name a production cluster, so it only causes a hint, and never becomes the target."""
    target = f"Target: {_without_passwords(host)}"
    if not simpul_url.strip() or _addresses(host) & _addresses(simpul_url):
        return target
    return f'{target}. SIMPUL_URL names other nodes, and is ignored. To test those: make load ARGS="--host URL,URL"'


def _without_passwords(urls: str) -> str:
    return re.sub(r"[^/,]*@", "", urls)


def _addresses(urls: str) -> set[str]:
    """The hosts and ports of a list of URLs, in one spelling."""
    spelled = _without_passwords(urls).lower().replace("localhost", "127.0.0.1")
    addresses = (url.strip().rpartition("://")[2].rstrip("/") for url in spelled.split(","))
    return {address.removesuffix(":8001") for address in addresses}


def log_target(environment: Environment, **_: Any) -> None:
    if not isinstance(environment.runner, WorkerRunner):
        log.info("%s", describe_target(environment.host or DEFAULT_HOST, os.environ.get("SIMPUL_URL", "")))


backlog = Backlog()
events.init.add_listener(log_target)
events.init.add_listener(handle_ctrl_c_outside_tasks)
events.test_stop.add_listener(backlog.remove)
events.quit.add_listener(backlog.remove)  # Ctrl-C may have interrupted the first cleanup


def shielded(function: Callable[[Any], None]) -> Callable[[Any], None]:
    """Lets a task finish after locust has killed its user. It would otherwise lose a message's id or receipt."""

    @wraps(function)
    def run(user: Any) -> None:
        backlog.tasks.spawn(function, user).get()

    return run


def own_topic() -> str:
    """The workers of `--processes` share RUN, but each deletes its topics when it stops."""
    topic = f"load-{RUN}-{os.getpid()}-{randrange(TOPIC_COUNT)}"
    backlog.topics.add(topic)
    return topic


class ApiUser(FastHttpUser):
    abstract = True

    def __init__(self, environment: Environment) -> None:
        number = next(_numbers)
        urls = str(self.host or DEFAULT_HOST).split(",")
        backlog.hosts = urls
        self._hosts = islice(cycle(urls), number % len(urls), None)
        self.host = next(self._hosts)
        self.name = f"u{number}-{RUN}"
        super().__init__(environment)

    def call(self, path: str, body: dict[str, Any], fits: Fits, *statuses: int) -> dict[str, Any]:
        """The answer, or {} after reporting what is wrong with it."""
        with self.client.post(path, json=body, catch_response=True) as response:
            error = response.request_meta["exception"]
            if error is not None and not isinstance(error, LocustBadStatusCode):
                response.failure(f"no response from {self.host}: {type(error).__name__}")
                self.host = self.client.base_url = next(self._hosts)
                return {}
            try:
                answer: Any = response.json()
            except (ValueError, TypeError):  # TypeError: the body is not text
                answer = None
            if response.status_code not in (statuses or (200,)):
                response.failure(f"{response.status_code}: {response.text}")
            elif not isinstance(answer, dict) or not _fits(fits, answer):
                response.failure(f"{response.status_code} of another shape: {response.text}")
            else:
                # 409 is an answer of the API; locust would count it as a failure.
                response.success()
                return answer
        return {}

    def publish(self, topic: str, data: Any) -> dict[str, Any]:
        return self.call("/queue/publish", {"topic": topic, "data": data}, _is_published)

    def consume(self, topic: str, consumer: str) -> dict[str, Any]:
        return self.call("/queue/consume", {"topic": topic, "consumer": consumer}, _is_delivery_or_none)


def _fits(fits: Fits, answer: dict[str, Any]) -> bool:
    try:
        return fits(answer)
    except (KeyError, TypeError):
        return False


def _is_published(answer: dict[str, Any]) -> bool:
    return answer["ok"] is True and isinstance(answer["id"], str)


def _is_delivery_or_none(answer: dict[str, Any]) -> bool:
    if answer["message"] is None:
        return True
    message = answer["message"]
    return bool(answer["id"]) and isinstance(message["ts"], int | float) and "data" in message


def _is_acked(answer: dict[str, Any]) -> bool:
    return answer["ack"] is True


@cache
def _warn_of_other_messages() -> None:
    log.warning(
        "The topic %s has messages that this process did not publish. OriginalClient requeues them, so the "
        "statistics show /queue/undeliver in place of its acks",
        SHARED_TOPIC,
    )


class OriginalClient(ApiUser):
    """Three publishes to one consume and ack on topic `t`, by id: the original wire.

    A message that this process did not publish is requeued instead, which uses none of its attempts.
    """

    wait_time = between(0.1, 0.5)

    @task(3)
    @shielded
    def publish_one(self) -> None:
        backlog.unconfirmed_publishes += 1
        if published := self.publish(SHARED_TOPIC, {"x": 1}):
            backlog.unconfirmed_publishes -= 1
            backlog.shared_ids.add(published["id"])

    @task(1)
    @shielded
    def consume_one(self) -> None:
        delivery = self.consume(SHARED_TOPIC, "c1")
        if not delivery.get("message"):
            return
        if delivery["id"] not in backlog.shared_ids:
            if not backlog.unconfirmed_publishes:  # otherwise the message may be its own
                _warn_of_other_messages()
            requeue = {"topic": SHARED_TOPIC, "receipts": [delivery["receipt"]]}
            self.call("/queue/undeliver", requeue, lambda response: "undelivered" in response)
        elif self.call("/queue/ack", {"topic": SHARED_TOPIC, "id": delivery["id"]}, _is_acked):
            backlog.shared_ids.discard(delivery["id"])


class QueueUser(ApiUser):
    """Publishes and consumes at the same rate; acknowledges by receipt, now and then gives back."""

    wait_time = between(0.1, 0.5)

    @task
    @shielded
    def publish_and_consume(self) -> None:
        sent = {"by": self.name, "items": [], "big": 2**53 - 1}
        self.publish(own_topic(), sent)
        topic = own_topic()
        answer = self.consume(topic, self.name)
        if not answer.get("message"):
            return
        receipt = {"topic": topic, "receipt": answer["receipt"]}
        if randrange(20) == 0:
            self.call("/queue/nack", receipt, lambda given: given["nack"] is True)
            return
        if randrange(20) == 0:
            longer = {**receipt, "visibility_ms": 120_000}
            self.call("/queue/extend", longer, lambda given: given["visibility_ms"] == 120_000)
        self.call("/queue/ack", receipt, _is_acked)


class LockUser(ApiUser):
    """Takes one of few locks, renews it and lets go; shared one time in four. Conflicts are answers."""

    wait_time = between(0.1, 0.5)

    @task
    def hold_and_release(self) -> None:
        hold = {"resource": choice(RESOURCES), "owner": self.name}
        mode = "shared" if randrange(4) == 0 else "exclusive"
        asked = {**hold, "mode": mode, "ttl_ms": 10_000, "timeout": randrange(2)}
        granted = self.call("/lock/acquire", asked, lambda answer: _fits_acquire(answer, asked), 200, 409)
        if not granted.get("granted"):
            return
        token = {"token": granted["token"]}
        self.call("/lock/renew", {**hold, **token}, lambda answer: answer["renewed"] is True)
        self.call("/lock/release", {**hold, **token}, lambda answer: answer["released"] is True)


def _fits_acquire(answer: dict[str, Any], asked: dict[str, Any]) -> bool:
    if answer["granted"]:
        return answer["token"] > 0 and all(answer[name] == asked[name] for name in ("resource", "owner", "mode"))
    return answer["code"] == "lock_held" and isinstance(answer["holders"], list)


class CacheUser(ApiUser):
    """Ten reads to a write, one in ten of them strong; a value read must be one that was put under that key."""

    wait_time = between(0.1, 0.5)

    @task(10)
    def read(self) -> None:
        key = choice(KEYS)
        consistency = "strong" if randrange(10) == 0 else "local"
        self.call("/cache/get", {"key": key, "consistency": consistency}, lambda answer: _fits_get(answer, key))

    @task(1)
    def write(self) -> None:
        key = choice(KEYS)
        put = {"key": key, "value": {"of": key, "by": self.name}, "ttl_ms": 60_000}
        self.call("/cache/put", put, lambda answer: answer["ok"] is True and answer["version"] > 0)

    @task(1)
    def invalidate(self) -> None:
        self.call("/cache/invalidate", {"key": choice(KEYS)}, lambda answer: answer["ok"] is True)


def _fits_get(answer: dict[str, Any], key: str) -> bool:
    if not answer["found"]:
        return answer["value"] is None
    return answer["value"]["of"] == key and answer["version"] > 0 and answer["source"] in ("local", "redis")


class MixedUser(QueueUser, LockUser, CacheUser):
    """All of it in one user."""

    weight = 2
