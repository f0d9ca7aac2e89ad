"""Settings: read once, and refused with the variable, its value and what is accepted."""

import os

import pytest
from simpul.common.arguments.spelling import misspelt_variables
from simpul.transport.retry_policy import RESPONSE_TIMEOUT_S

from simpul_server.settings.config import ConfigError, load
from simpul_server.settings.definitions import SETTINGS, Setting


def test_a_node_starts_with_nothing_set() -> None:
    config = load({})
    assert (config.node_id, config.http_port, config.host) == ("n1", 8001, "127.0.0.1")
    assert config.self_url == "http://127.0.0.1:8001"
    assert config.founders == (config.self_url,)


def test_calls_to_a_group_outlast_a_stall_of_2_s_but_not_the_timeout_of_clients() -> None:
    group = {"REDIS_URL": "redis+group://a,b,c"}
    assert 2000 < load(group).store_timeout_ms < RESPONSE_TIMEOUT_S * 1000
    assert load({**group, "SIMPUL_STORE_TIMEOUT_MS": "2000"}).store_timeout_ms == 2000


@pytest.mark.parametrize("redis_url", ["redis://a", "redis+group://a,b,c"])
def test_only_the_default_store_timeout_is_longer_on_a_redis_that_fsyncs_each_write(redis_url: str) -> None:
    def disk_timeout_ms(value: str) -> int:
        return load({"REDIS_URL": redis_url, "SIMPUL_STORE_TIMEOUT_MS": value}).disk_timeout_ms

    assert 2000 < disk_timeout_ms("") < RESPONSE_TIMEOUT_S * 1000
    assert [disk_timeout_ms(value) for value in ("1999", "2000", '"2000"', "9000")] == [1999, 2000, 2000, 9000]
    assert disk_timeout_ms('""') == disk_timeout_ms("")


def test_the_names_of_the_original_service_are_honoured() -> None:
    config = load(
        {
            "NODE_ID": "n2",
            "HTTP_PORT": "8002",
            "METRICS_PORT": "9002",
            "SELF_URL": "http://n2:8002",
            "PEERS": "http://n1:8001,http://n2:8002, http://n3:8003/",
            "QUORUM": "2",
            "CLUSTER_NAME": "prod",
            "REDIS_URL": "redis://redis:6379/1",
        }
    )
    assert (config.node_id, config.http_port, config.metrics_port) == ("n2", 8002, 9002)
    assert (config.cluster_name, config.redis_url) == ("prod", "redis://redis:6379/1")
    assert config.peers == ("http://n1:8001", "http://n2:8002", "http://n3:8003")


def test_members_are_the_same_on_every_node_whoever_lists_itself() -> None:
    urls = [f"http://n{number}:800{number}" for number in (1, 2, 3)]
    everywhere = {
        load({"SELF_URL": own, "PEERS": ",".join(peers)}).founders
        for own in urls
        for peers in (urls, [url for url in urls if url != own], urls[::-1])
    }
    assert everywhere == {tuple(urls)}


THREE = "http://127.0.0.1:8001,http://localhost:8002,http://[::1]:8003"


@pytest.mark.parametrize(
    ("env", "listens", "reached"),
    [
        ({"PEERS": THREE}, "127.0.0.1:18001", "127.0.0.1:18001"),
        ({"PEERS": THREE, "HTTP_PORT": "8003", "SELF_URL": "http://[::1]:8003"}, "[::1]:18003", "[::1]:18003"),
        (
            {"PEERS": THREE, "SELF_URL": "http://localhost:8002", "HTTP_PORT": "8002"},
            "127.0.0.1:18002",
            "localhost:18002",
        ),
        ({"HTTP_PORT": "60000"}, "127.0.0.1:50000", "127.0.0.1:50000"),
        (
            {
                "PEERS": "http://n1:80,http://n2:80,http://n3:80",
                "SELF_URL": "http://n1:80",
                "SIMPUL_HOST": "10.0.0.1",
                "SIMPUL_ACCESS": "open",
            },
            "10.0.0.1:18001",
            "n1:18001",
        ),
        ({"SELF_URL": "http://n1", "SIMPUL_PEER_LISTEN": "10.0.0.1:7000"}, "10.0.0.1:7000", "n1:7000"),
        (
            {"SIMPUL_PEER_LISTEN": "10.0.0.1:7", "SIMPUL_PEER_ADVERTISE": "[2001:db8::1]:70"},
            "10.0.0.1:7",
            "[2001:db8::1]:70",
        ),
    ],
)
def test_peer_port_is_distinct_from_the_public_port(env: dict[str, str], listens: str, reached: str) -> None:
    config = load(env)
    assert (str(config.peer_socket), str(config.peer_address)) == (listens, reached)


@pytest.mark.parametrize(
    ("env", "typed", "plain"),
    [
        ("SIMPUL_LOG_LEVEL", "DEBUG", "debug"),
        ("SIMPUL_LOG_LEVEL", "Warn", "warning"),
        ("SIMPUL_ACCESS", '"Keys"\r', "keys"),
        ("SIMPUL_LEAVE", "true", "1"),
        ("SIMPUL_LEAVE", "OFF", "0"),
        ("HTTP_PORT", "'8002'", "8002"),
        ("SIMPUL_HOST", "[::1]", "::1"),
        ("SIMPUL_IDLE_MS", "1m30s", "90000"),
        ("SIMPUL_ELECTION_MS", "1.1 s", "1100"),
        ("SIMPUL_NEAR_BYTES", "32MiB", "33554432"),
        ("SIMPUL_NEAR_BYTES", "1.5 GB", "1500000000"),
        ("SIMPUL_STORE_MEMORY_PERCENT", "70%", "70"),
        ("SELF_URL", "n1:8001/", "http://n1:8001"),
        ("PEERS", "n2:8001 http://n3:8001;", "http://n2:8001,http://n3:8001"),
        ("SIMPUL_HOSTS", "https://Simpul.example.org/", "simpul.example.org"),
        ("SIMPUL_DATA", "~/data", os.path.expanduser("~/data")),
        ("SIMPUL_CLUSTER_SECRET", "\ufeff" + "s" * 16 + "\r\n", "s" * 16),
    ],
)
def test_a_value_is_read_as_people_type_it(env: str, typed: str, plain: str) -> None:
    assert load({env: typed}) == load({env: plain})


def test_quotes_stay_part_of_a_secret() -> None:
    assert load({"SIMPUL_CLUSTER_SECRET": '"0123456789abcdef"'}).cluster_secret == '"0123456789abcdef"'


def test_misspelt_variable_gets_a_suggestion_and_others_get_no_warning() -> None:
    known = [setting.env for setting in SETTINGS]
    for typed, meant in {
        "SIMPUL_ACESS": "SIMPUL_ACCESS",
        "simpul_access": "SIMPUL_ACCESS",
        "SIMPUL_REDIS_URL": "REDIS_URL",
        "SIMPUL_LOG_COLOR": "SIMPUL_LOG_COLOUR",
        "SIMPUL_API_KEY": "SIMPUL_KEY",
    }.items():
        (warning,) = misspelt_variables([typed], known)
        assert warning.endswith(f"Did you mean {meant}?")
    others = ["SIMPUL_MOVABLE_TIME", "SIMPUL_ONLY_WITH_FIXTURE", "SIMPUL_REDIS_IMAGE", "SIMPUL_SERVICE_HOST", "ACESS"]
    assert not list(misspelt_variables([*known, *others, "SIMPUL_WORKER_STOP_TIMEOUT"], known))
    assert not list(misspelt_variables(name for name in known if not name.startswith("SIMPUL_TLS_")))


def test_an_empty_value_is_an_absent_one() -> None:
    assert load({setting.env: "  " for setting in SETTINGS}) == load({})


@pytest.mark.parametrize(
    ("env", "value"),
    [
        ("NODE_ID", "a b"),
        ("NODE_ID", "n" * 65),
        ("CLUSTER_NAME", "a:b"),
        ("CLUSTER_NAME", "{a}"),
        ("HTTP_PORT", "0"),
        ("HTTP_PORT", "65536"),
        ("HTTP_PORT", "80a"),
        ("HTTP_PORT", "-1"),
        ("HTTP_PORT", "8_001"),
        ("HTTP_PORT", "８００１"),
        ("METRICS_PORT", "1e3"),
        ("SELF_URL", "n1"),
        ("SELF_URL", "ftp://n1"),
        ("SELF_URL", "http://"),
        ("SELF_URL", "http://n1:port"),
        ("PEERS", "http://n1:8001,n2"),
        ("PEERS", "http://[::1"),
        ("PEERS", "http://n1:99999"),
        ("PEERS", "http://n 1"),
        ("QUORUM", "-1"),
        ("QUORUM", "two"),
        ("REDIS_URL", "localhost:6379"),
        ("REDIS_URL", "http://localhost"),
        ("REDIS_URL", "redis://[x"),
        ("REDIS_URL", "redis://h:port"),
        ("SIMPUL_PEER_LISTEN", "7000"),
        ("SIMPUL_PEER_LISTEN", "0.0.0.0:0"),
        ("SIMPUL_PEER_ADVERTISE", "http://n1:7000"),
        ("SIMPUL_CLUSTER_SECRET", "short"),
        ("SIMPUL_STORE_IN_FLIGHT", "0"),
        ("SIMPUL_STORE_TIMEOUT_MS", "49"),
        ("SIMPUL_OUTCOME_KEEP_MS", "inf"),
        ("SIMPUL_NEAR_ENTRIES", "-1"),
        ("SIMPUL_NEAR_BYTES", "1.5"),
        ("SIMPUL_PARKED", "10.000"),
        ("SIMPUL_PARKED", "10s"),
        ("SIMPUL_IDLE_MS", "2h"),
        ("SIMPUL_LEAVE", "maybe"),
        ("SIMPUL_LOG_LEVEL", "loud"),
        ("SIMPUL_LOG_COLOUR", "blue"),
    ],
)
def test_a_value_that_cannot_be_used_is_refused_by_name(env: str, value: str) -> None:
    with pytest.raises(ConfigError) as refused:
        load({env: value})
    assert env in str(refused.value)


def test_a_minimum_of_replicas_needs_answers_that_wait_for_them() -> None:
    assert load({"SIMPUL_DURABILITY": "primary", "SIMPUL_IN_SYNC_MIN": "0"}).in_sync_minimum == 0
    with pytest.raises(ConfigError, match=r"SIMPUL_IN_SYNC_MIN=1 .* SIMPUL_DURABILITY=primary"):
        load({"SIMPUL_DURABILITY": "primary", "SIMPUL_IN_SYNC_MIN": "1"})


def test_group_refuses_responses_that_wait_for_no_replica() -> None:
    with pytest.raises(ConfigError, match=r"SIMPUL_DURABILITY=primary .* group"):
        load({"SIMPUL_DURABILITY": "primary", "REDIS_URL": "redis+group://a,b,c"})


@pytest.mark.parametrize(("members", "majority"), [(1, 1), (3, 2), (5, 3)])
def test_only_the_majority_is_a_quorum(members: int, majority: int) -> None:
    peers = ",".join(f"http://n{number}" for number in range(members))
    for quorum in range(6):
        env = {"SELF_URL": "http://n0", "PEERS": peers, "QUORUM": str(quorum)}
        if quorum in (0, majority):
            load(env)
        else:
            with pytest.raises(ConfigError, match="QUORUM"):
                load(env)


@pytest.mark.parametrize("setting", SETTINGS, ids=[setting.env for setting in SETTINGS])
def test_bounds_that_are_documented_are_accepted(setting: Setting) -> None:
    env, accepts = setting.env, setting.accepts
    bounds = accepts.split("-") if accepts.replace("-", "").isdigit() else []
    # Far enough apart for each bound of either: one must be five times the other.
    together = {"SIMPUL_HEARTBEAT_MS": "SIMPUL_ELECTION_MS", "SIMPUL_ELECTION_MS": "SIMPUL_HEARTBEAT_MS"}
    other = {one.env: one for one in SETTINGS}.get(together.get(env, ""))
    for at, bound in enumerate(bounds):
        load({env: bound, **({other.env: other.accepts.split("-")[at]} if other else {})})


def test_every_setting_says_its_unit_what_it_accepts_and_what_it_does() -> None:
    for setting in SETTINGS:
        assert setting.unit
        assert setting.accepts
        assert setting.about.endswith(".")


def test_accepted_risks_are_read_in_any_case_and_order() -> None:
    assert load({}).accepted_risks == set()
    assert load({"SIMPUL_ACCEPT_RISKS": '"Flush, crash"'}).accepted_risks == {"crash", "flush"}


@pytest.mark.parametrize("value", ["all", "crash,evict", "1"])
def test_unknown_risk_is_refused_with_the_known_names(value: str) -> None:
    with pytest.raises(ConfigError, match=r"SIMPUL_ACCEPT_RISKS=.* crash, eviction, failover, flush"):
        load({"SIMPUL_ACCEPT_RISKS": value})
