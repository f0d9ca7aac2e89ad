"""What a key allows, from the decision that made it to the one that revoked it."""

import tracemalloc

import pytest

from simpul_server.access.credential import Credential
from simpul_server.access.keyring import SILENT_S_MAX, Keyring
from simpul_server.api.scope import ANYBODY, VERBS
from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import CreateKey, EnforceKeys, Request, RevokeKey, RotateKey, SetTenant
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import KeyExpired, KeyMissing, KeysUnconfirmed, KeyUnknown, ScopeMissing
from simpul_server.runtime import system_calls
from simpul_server.runtime.clock import steady_s, wall_s

SECRET = "a secret of the cluster"


def header(credential: Credential) -> bytes:
    return f"Bearer {credential}".encode()


class Cluster:
    """The decisions of one, and a node that follows them."""

    def __init__(self, *, is_open: bool = False) -> None:
        self.machine = DecisionMachine()
        self.last_contact_s = steady_s()
        self.has_caught_up = True
        self.keyring = Keyring(self.machine, [SECRET], is_open=is_open, leader=self)
        self.decide(commands.FoundCluster("c1"))

    def decide(self, command: commands.Command) -> commands.Outcome:
        index = len(self.machine.state.outcomes) + 1
        return self.machine.apply(index, commands.encode(Request(system_calls.token(), command)))

    def key(self, *scopes: str, expires_at_ms: int = 0) -> Credential:
        made = Credential.make()
        assert self.decide(CreateKey(made.digest, "app", scopes, "", expires_at_ms)).code == "ok"
        return made

    def rotate(self, old: Credential, old_expires_at_ms: int) -> Credential:
        made = Credential.make()
        assert self.decide(RotateKey(old.key_id, made.digest, 0, old_expires_at_ms)).code == "ok"
        return made


def test_a_key_allows_its_verb_on_the_names_that_begin_with_its_prefix() -> None:
    cluster = Cluster()
    access = cluster.keyring.access_of(header(cluster.key("queue:publish:orders/", "queue:publish:mail")))
    for name in ("orders/7", "orders/", "mail", "mailing"):
        access.require("queue:publish", name)
    for verb, name in (("queue:publish", "orders"), ("queue:publish", ""), ("queue:consume", "orders/7")):
        with pytest.raises(ScopeMissing):
            access.require(verb, name)


def test_cache_write_scope_implies_cache_read_and_nothing_else() -> None:
    cluster = Cluster()
    access = cluster.keyring.access_of(header(cluster.key("cache:write:a", "cache:read:b")))
    assert access.allows("cache:read", "a")
    assert access.allows("cache:read", "b")
    assert not access.allows("cache:write", "b")


@pytest.mark.parametrize(
    "wrong", [b"Bearer simpul_a_b", b"simpul_a", b"Bearer simpul_root_" + b"0" * 48, b"simpul_" + b"\xff" * 9]
)
def test_unknown_key_is_refused_also_by_an_open_node(wrong: bytes) -> None:
    for is_open in (True, False):
        with pytest.raises(KeyUnknown):
            Cluster(is_open=is_open).keyring.access_of(wrong)


@pytest.mark.parametrize("foreign", [b"", b"Bearer", b"Basic YTpi", b"Bearer ey.ab.cd", b"\xff" * 9])
def test_authorization_header_for_a_proxy_is_not_treated_as_a_key(foreign: bytes) -> None:
    assert Cluster(is_open=True).keyring.access_of(foreign) is ANYBODY
    with pytest.raises(KeyMissing):
        Cluster().keyring.access_of(foreign)


def test_secret_of_another_key_is_refused() -> None:
    cluster = Cluster()
    one, other = cluster.key("lock:use:"), cluster.key("cluster:operate")
    with pytest.raises(KeyUnknown):
        cluster.keyring.access_of(header(other._replace(secret=one.secret)))


def test_a_revoked_key_is_refused_though_it_was_used_just_before() -> None:
    cluster = Cluster()
    made = cluster.key("lock:use:")
    cluster.keyring.access_of(header(made))
    cluster.decide(RevokeKey(made.key_id))
    with pytest.raises(KeyUnknown):
        cluster.keyring.access_of(header(made))


def test_key_is_refused_after_its_expiry() -> None:
    cluster = Cluster()
    now_ms = int(wall_s() * 1000)
    cluster.keyring.access_of(header(cluster.key("lock:use:", expires_at_ms=now_ms + 60_000)))
    with pytest.raises(KeyExpired):
        cluster.keyring.access_of(header(cluster.key("lock:use:", expires_at_ms=now_ms - 1)))


def test_after_a_rotation_both_keys_count_until_the_old_one_ends() -> None:
    cluster = Cluster()
    now_ms = int(wall_s() * 1000)
    old = cluster.key("lock:use:")
    new = cluster.rotate(old, now_ms + 60_000)
    for both in (old, new):
        assert cluster.keyring.access_of(header(both)).allows("lock:use", "a")
    cluster.rotate(old, now_ms)
    assert cluster.machine.state.access_keys[old.key_id].first_expires_at_ms == 0, "it was created without an end"
    assert cluster.machine.state.access_keys[new.key_id].first_expires_at_ms == 0
    with pytest.raises(KeyExpired):
        cluster.keyring.access_of(header(old))


def test_a_rotation_that_is_repeated_with_an_earlier_end_ends_the_old_key() -> None:
    cluster = Cluster()
    now_ms = int(wall_s() * 1000)
    old, new = cluster.key("lock:use:"), Credential.make()
    cluster.decide(RotateKey(old.key_id, new.digest, 0, now_ms + 60_000))
    cluster.keyring.access_of(header(old))
    cluster.decide(RotateKey(old.key_id, new.digest, 0, now_ms))
    with pytest.raises(KeyExpired):
        cluster.keyring.access_of(header(old))


def test_spaces_around_a_key_take_no_memory() -> None:
    cluster = Cluster()
    made = cluster.key("lock:use:")
    tracemalloc.start()
    for spaces in range(10_000, 10_500):
        cluster.keyring.access_of(b"Bearer" + b" " * spaces + str(made).encode())
    kept_bytes, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert kept_bytes < 1_000_000


def test_an_open_node_needs_no_key_until_keys_are_enforced() -> None:
    cluster = Cluster(is_open=True)
    assert cluster.keyring.access_of(None) is ANYBODY
    cluster.decide(EnforceKeys(True))
    with pytest.raises(KeyMissing):
        cluster.keyring.access_of(None)
    cluster.decide(EnforceKeys(False))
    assert cluster.keyring.access_of(None) is ANYBODY


def test_the_root_key_may_do_everything_also_without_a_leader() -> None:
    cluster = Cluster()
    made = cluster.key("lock:use:")
    cluster.last_contact_s -= SILENT_S_MAX + 1
    root = cluster.keyring.access_of(header(Credential.root(SECRET)))
    assert all(root.allows(verb) for verb in VERBS)
    with pytest.raises(KeysUnconfirmed):
        cluster.keyring.access_of(header(made))


def test_a_header_for_a_proxy_passes_an_open_node_without_a_leader() -> None:
    cluster = Cluster(is_open=True)
    cluster.last_contact_s -= SILENT_S_MAX + 1
    assert cluster.keyring.access_of(b"Basic c2FyaTpvcmRlcnM=") is ANYBODY


def test_keys_of_a_tenant_stay_within_its_prefix() -> None:
    cluster = Cluster()
    cluster.decide(SetTenant("shop", "shop/", 100, 10))
    for scope, code in (("lock:use:shop/a", "ok"), ("lock:use:", "field_invalid"), ("cluster:read", "field_invalid")):
        made = Credential.make()
        assert cluster.decide(CreateKey(made.digest, "app", (scope,), "shop")).code == code
    assert cluster.decide(SetTenant("shop", "other/", 100, 10)).code == "field_invalid"


def test_node_with_a_possibly_old_log_does_not_call_a_key_unknown() -> None:
    cut_off, restarted = Cluster(), Cluster()
    restarted.has_caught_up = False
    cut_off.last_contact_s -= SILENT_S_MAX + 1
    for keyring in (cut_off.keyring, restarted.keyring):
        with pytest.raises(KeysUnconfirmed):
            keyring.access_of(header(Credential.make()))
