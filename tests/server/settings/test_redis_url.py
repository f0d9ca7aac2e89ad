"""REDIS_URL taken apart: what each scheme means, and what is refused."""

import pytest
from redis.asyncio import ConnectionPool

from simpul_server.settings.config import ConfigError, load
from simpul_server.settings.redis_url import Topology, join, parse, server_address, split, without_password


@pytest.mark.parametrize(
    ("text", "topology", "seeds", "service"),
    [
        ("redis://h:7/2", Topology.STANDALONE, ("h:7",), ""),
        ("rediss://h", Topology.STANDALONE, ("h:6379",), ""),
        ("redis://u:p@[::1]:7/2", Topology.STANDALONE, ("[::1]:7",), ""),
        ("unix:///run/redis.sock", Topology.STANDALONE, ("/run/redis.sock",), ""),
        ("redis+sentinel://a:1,b:2/orders", Topology.SENTINEL, ("a:1", "b:2"), "orders"),
        ("redis+sentinel://a,b/or%20ders?db=3", Topology.SENTINEL, ("a:26379", "b:26379"), "or ders"),
        ("rediss+sentinel://u:p@a:1/x", Topology.SENTINEL, ("a:1",), "x"),
        ("redis+cluster://a:1,b,[::1]:3", Topology.CLUSTER, ("a:1", "b:6379", "[::1]:3"), ""),
        ("rediss+cluster://u:p@a:1/", Topology.CLUSTER, ("a:1",), ""),
        ("redis+group://a:1,B,[::1]:3,a:1,", Topology.GROUP, ("a:1", "b:6379", "[::1]:3"), ""),
        ("valkeys+group://u:p@a,b/2", Topology.GROUP, ("a:6379", "b:6379"), ""),
    ],
)
def test_a_url_names_a_topology_and_where_to_begin(
    text: str, topology: Topology, seeds: tuple[str, ...], service: str
) -> None:
    url = parse(text)
    assert (url.topology, url.seeds, url.service) == (topology, seeds, service)
    assert load({"REDIS_URL": text}).redis_url == text


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("localhost:6379", "no scheme, as in redis://"),
        ("redis+unknown://x", "no scheme 'redis+unknown'"),
        ("redis://a:1,b:2", "redis+cluster:// or"),
        ("redis://a..b", "not the name of a host"),
        ("redis://h:70000", "not host:port"),
        ("unix://", "names no socket"),
        ("unix:///s?ssl=true", "no TLS"),
        ("redis://h?ssl=perhaps", "ssl is neither true nor false"),
        ("rediss://h?ssl=false", "both for TLS and for none"),
        ("redis://h?ssl_cert_reqs=CERT_NONE", "ssl_cert_reqs needs TLS"),
        ("rediss://h?ssl_cert_reqs=never", "ssl_cert_reqs is not one of"),
        ("rediss://h?ssl_min_version=9", "not a version of TLS"),
        ("rediss://h?ssl_ciphers=none", "OpenSSL"),
        ("rediss://h?ssl_ca_data=%C3%A4", "OpenSSL"),
        ("rediss://h?ssl_include_verify_flags=name", "list of flags"),
        ("rediss://h?ssl_keyfile=/key", "needs ssl_certfile"),
        ("rediss://h?ssl_ca_cert=/ca", "no option 'ssl_ca_cert', but there is ssl_ca_certs"),
        ("redis://h?socket_timout=1", "but there is socket_timeout"),
        ("redis://:p@h:1/0&ssl=true", "options begin with ?"),
        ("redis://h&ssl=true", "options begin with ?"),
        ("redis://h?retry=3", "no option 'retry'"),
        ("redis://h?password_file=/not/there", "/not/there cannot be read"),
        ("redis://:p@h?password_file=/not/there", "both a password and password_file"),
        ("@/not/there", "/not/there cannot be read"),
        ("redis://h:0", "no port 0"),
        ("redis+sentinel://a:1", "names no service"),
        ("redis+sentinel://a:1/", "names no service"),
        ("redis+sentinel:///orders", "names no host"),
        ("redis+sentinel://,/orders", "names no host"),
        ("redis+sentinel://a:1/orders/2", "?db="),
        ("redis+sentinel://a:1/orders?db=x", "db is not a number"),
        ("redis+sentinel://a:0/orders", "'a:0' is not host:port"),
        ("redis+sentinel://a:one/orders", "'a:***' is not host:port"),
        ("redis+group://a,b,c/simpul", "a group has no service name"),
        ("redis+group://:pw@a:1,:pw@b:1", "only once, before the first host"),
        ("redis+group://u:pw@a,u:pw@b,u:pw@c", "only once, before the first host"),
        ("redis+cluster://", "names no host"),
        ("redis+cluster://user:pw@", "names no host"),
        ("redis+cluster://a:1/2", "one database"),
        ("redis+cluster://a:1?db=2", "one database"),
        ("redis+cluster://a:1, b:2", "whitespace"),
        ("redis+cluster://:7000", "':7000' is not host:port"),
    ],
)
def test_a_url_that_cannot_be_used_is_refused_with_the_reason(text: str, said: str) -> None:
    with pytest.raises(ConfigError) as refused:
        load({"REDIS_URL": text})
    assert said in str(refused.value)
    assert str(refused.value).startswith("REDIS_URL cannot be used: ")
    assert str(refused.value).index(said) < str(refused.value).index("redis+cluster://host:port"), "what it takes"


UNESCAPED = (
    *(f"redis://u:s3cret{mark}s3cret@h:1/0" for mark in "/?#"),
    "redis://:123/s3cret@h",
    "h:6380,password=s3cret#s3cret,ssl=True",
)


def test_a_refusal_shows_no_password() -> None:
    for text in (
        "redis+sentinel://u:s3cret@a:1",
        "redis+cluster://a:1/2?password=s3cret",
        "http://:s3cret@h",
        "redis://h:1?pasword=s3cret",
        "redis://s3cret@h:1/0?x=1",
        "redis://h:1/0&pw=s3cret",
        "redis://h:1&password=s3cret",
        "redis://default:s3cret",
        "redis+sentinel://a:1/orders/2&pw=s3cret",
        "s3cret",
        *UNESCAPED,
    ):
        with pytest.raises(ConfigError) as refused:
            load({"REDIS_URL": text})
        assert "s3cret" not in str(refused.value)


def test_every_server_found_gets_the_user_and_options_and_a_sentinel_its_own() -> None:
    url = parse("rediss+sentinel://u:p%40@s:1/orders?db=3&ssl_ca_certs=/ca&sentinel_password=q&sentinel_username=v")
    assert url.server("h:9").url == "rediss://u:p%40@h:9?db=3&ssl_ca_certs=%2Fca"
    assert url.sentinel("s:1").url == "rediss://v:q@s:1?ssl_ca_certs=%2Fca"
    assert (url.user, url.is_tls) == ("u", True)
    assert parse("redis+cluster://:p@a:1").server("b:2").url == "redis://:p@b:2"


@pytest.mark.parametrize(
    ("typed", "dialled"),
    [
        ("redis://:p@a:1/4", "redis://:p@a:1?db=4"),
        ("redis://", "redis://localhost:6379"),
        ("VALKEYS://a/", "rediss://a:6379"),
        ("redis://a?ssl=True&ssl_cert_reqs=CERT_NONE", "rediss://a:6379?ssl_cert_reqs=none"),
        ("redis+cluster://a/0?tls=1&ssl_min_version=TLSv1.2", "rediss://a:6379?ssl_min_version=771"),
        ("redis://a?ssl=false&protocol=3&decode_responses=true&timeout=5", "redis://a:6379"),
        ("redis://[::1]:7?password=a:b@c", "redis://:a%3Ab%40c@[::1]:7"),
        ("redis://u:a@b=[+@a:1?client_name=x@y", "redis://u:a%40b%3D%5B%2B@a:1?client_name=x%40y"),
        ("unix://:p@/run/a%20b?db=2&socket_keepalive=1", "unix://:p@/run/a%20b?db=2"),
    ],
)
def test_a_url_as_people_type_it_becomes_one_that_redis_py_takes(typed, dialled):
    url = parse(typed)
    assert url.server(url.seeds[0]).url == dialled
    ConnectionPool.from_url(dialled).make_connection()


@pytest.mark.parametrize(("text", "content"), [("redis://u@h?password_file={}", "{}\n"), ("@{}", "redis://u:{}@h\n")])
def test_credentials_in_a_file_are_read_again_and_outlast_its_replacement(tmp_path, text, content):
    file = tmp_path / "secret"
    file.write_text(content.format("one"))
    url = parse(text.format(file))
    file.write_text(content.format("two"))
    assert url.server("h:1").url == "redis://u:two@h:1"
    file.write_text("")
    assert url.server("h:1").url == "redis://u:two@h:1"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize(("text", "content"), [("redis://h?password_file={}", "pw"), ("@{}", "redis://:pw@h")])
def test_a_file_with_credentials_may_have_a_byte_order_mark(tmp_path, text, content, encoding):
    file = tmp_path / "secret"
    file.write_bytes(f"{content}\r\n".encode(encoding))
    assert parse(text.format(file)).server("h:1").url == "redis://:pw@h:1"


@pytest.mark.parametrize(("end", "used"), [("/db5", 0), ("/db5?db=3", 3), ("/1/2", 12), ("/+5", 5)])
def test_an_odd_path_means_what_it_does_to_redis_py_and_gets_a_warning(end, used):
    url = parse(f"redis://h{end}")
    for text in (f"redis://h{end}", url.server("h:1").url):
        assert ConnectionPool.from_url(text).connection_kwargs.get("db", 0) == used
    assert [f"database {used} is used" in one for one in url.warnings] == [True]


def test_a_usual_path_gets_no_warning():
    for text in ("redis://h", "redis://h/", "redis://h/5/", "unix:///run/a=b", "redis+sentinel://h/orders"):
        assert parse(text).warnings == ()


def test_an_address_survives_being_taken_apart() -> None:
    for host, port in (("h", 1), ("::1", 2), ("10.0.0.1", 65535)):
        assert split(join(host, port)) == (host, port)


def test_a_shown_url_of_many_hosts_has_no_password() -> None:
    text = "redis+sentinel://u:s3cret@a:1,b:2/x?sentinel_password=s3cret&db=1"
    assert without_password(text) == "redis+sentinel://u:***@a:1,b:2/x?sentinel_password=***&db=1"


@pytest.mark.parametrize(
    "text",
    [
        "b",
        "B:6379",
        "b:6379/0",
        "redis://b",
        "REDIS://b:6379/0",
        "rediss://:secret@b:6379?ssl_ca_certs=ca",
        "valkey://b",
    ],
)
def test_address_of_a_server_can_be_its_url(text):
    """In Compose, `redis` is the name of another server, so the scheme must not be read as the host."""
    assert server_address(text) == "b:6379"


@pytest.mark.parametrize("text", ["redis://", "redis+group://:secret@redis:6379,b:6379", "redis://:secret@b:port"])
def test_url_without_a_single_server_is_no_address_and_its_password_is_not_shown(text):
    with pytest.raises(ValueError, match="is not host:port") as caught:
        server_address(text)
    assert "secret" not in str(caught.value)
