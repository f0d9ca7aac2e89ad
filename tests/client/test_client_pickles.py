"""The pickle of a client, a topic or a job has the client's arguments, and nothing of its state."""

import io
import pickle

import pytest
from simpul import AsyncSimpul, Simpul

from tests.harness.network.certificates import make_certificates


class _Recorder(pickle.Unpickler):
    def __init__(self, pickled):
        super().__init__(io.BytesIO(pickled))
        self.names = set()

    def find_class(self, module, name):
        self.names.add(name)
        return super().find_class(module, name)


def copy_of(value):
    return pickle.loads(pickle.dumps(value))  # noqa: S301 - its own bytes


def add_tenant(_topic, headers):
    headers["tenant"] = "acme"


class ShopClient(Simpul):
    def __init__(self, shop):
        super().__init__("localhost:1", timeout=7)
        self.shop = shop


def test_pickle_of_a_job_names_only_public_classes(urls, name):
    sp = Simpul(urls, timeout=60, local_cache=10)
    topic = sp.topic(name(), max_deliveries=3)
    job = sp.task(topic, name="resize")(lambda: None).enqueue()
    recorder = _Recorder(pickle.dumps(job))
    assert recorder.load().status().state == "ready"
    assert recorder.names == {"Job", "Topic", "Simpul", "partial"}


@pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])
def test_copy_has_the_arguments_and_publish_hooks_of_its_client(kind, tmp_path):
    make_certificates(tmp_path / "certs", "127.0.0.1")
    client = kind("https://localhost:1", key="simpul_a", timeout=7, tls=tmp_path / "certs/ca.pem", local_cache=3)
    client.before_publish(add_tenant)
    copy = copy_of(client.with_fail_fast())
    assert (copy._timeout_s, copy._local_cache.entries_max, copy._fail_fast) == (7, 3, True)
    assert copy._headers.of("https://localhost:1")["Authorization"] == "Bearer simpul_a"
    assert copy._tls is not None
    assert copy.headers_for("t") == {"tenant": "acme"}


def test_copy_has_the_password_of_an_address():
    client = Simpul("http://ada:p%2F%2C%40:w@localhost:1,localhost:2")
    assert (copy_of(client)._nodes.urls, copy_of(client)._nodes.logins) == (client._nodes.urls, client._nodes.logins)


def test_subclass_with_its_own_arguments_keeps_its_attributes():
    copy = copy_of(ShopClient("tea"))
    assert (type(copy), copy.shop, copy._timeout_s) == (ShopClient, "tea", 7)


def test_copy_of_a_topic_sends_the_settings_that_its_client_has_not_sent_yet(urls, name):
    topic = Simpul(urls, timeout=60).topic(name(), max_deliveries=3)
    copy = copy_of(topic)  # as for the process of a pool, whose parent never publishes
    copy.publish(1)
    assert Simpul(urls, timeout=60).topic(topic.name).status().settings["max_deliveries"] == 3
