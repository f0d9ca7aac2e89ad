"""An argument at the end of a key must not reach the results of a cached function with a longer template."""

import gc
import pickle

import pytest
from simpul import Simpul

from tests.client.either_client import done, for_client


@pytest.fixture
def prefix(name):
    """It is unique, and has no letter or digit."""
    return "".join("_" if bit == "1" else "-" for bit in f"{int(name().split('-')[1]):b}") + "."


def declare(client, template, result="own"):
    """The function takes the fields `a` and `b`, and ignores those that the template lacks."""
    ignored = [field for field in "ab" if "{" + field + "}" not in template]
    return client.cached(template, ttl=600, ignore=ignored)(for_client(client, lambda a, b="b": result))


@pytest.mark.parametrize(
    ("short", "longer", "argument", "spelled"),
    [
        ("user:{a}", "user:{a}:settings", "ada", "ada:settings"),
        ("user/{a}", "user/{a}/settings.json", "ada", "ada/settings.json"),
        ("user:{a}", "user:{a}:order:{b}", "ada", "ada:order:b"),
        ("user:{a}", "user:{a}:{b}:total", "ada", "ada:b:total"),
        ("shop:{b}:user:{a}", "shop:{b}:user:{a}:settings", "ada", "ada:settings"),
        ("{{user}}:{a}", "{{user}}:{a}:{{settings}}", "ada", "ada:{settings}"),
        ("user:{a}", "user:{a}:settings", "ada\n" * 200, "ada\n" * 200 + ":settings"),
    ],
    ids=["word", "path", "later field", "word after two fields", "earlier field", "braces", "hashed key"],
)
async def test_call_that_spells_a_longer_key_neither_reads_nor_writes_it(
    client, prefix, caplog, *, short, longer, argument, spelled
):
    profile = declare(client, prefix + short, "profile")
    settings = declare(client, prefix + longer, "settings")
    results = [await done(profile(spelled))]
    results += [await done(settings(argument)), await done(profile(spelled))]
    results += [await done(profile.refresh(spelled)), await done(settings(argument))]
    assert results == ["profile", "settings", "profile", "profile", "settings"]
    (warning,) = caplog.messages
    assert f"spells a key of {prefix}{longer}" in warning


@pytest.mark.parametrize(
    ("short", "longer", "argument"),
    [
        ("user:{a}", "user:{a}:settings", "ada:eu"),
        ("user:{a}", "user:{a}:settings", "ada:eu:settings"),
        ("user:{a}", "user:{a}:settings", "ada:settings:2"),
        ("page:{a}", "page:{a}:{b}", "https://example.org"),
        ("{a}", "{a}:settings", "ada:settings"),
        ("user:{a}", "account:{a}:settings", "ada:settings"),
    ],
)
def test_other_calls_are_cached_under_the_key_of_earlier_releases(sp, prefix, caplog, *, short, longer, argument):
    function, _other = declare(sp, prefix + short), declare(sp, prefix + longer)
    function(argument)
    assert (sp.get(prefix + short.format(a=argument), strong=True), caplog.text) == ("own", "")


def test_advice_of_the_warning_gives_each_function_its_own_key(sp, prefix, caplog):
    profile = declare(sp, prefix + "user:{a}:profile", "profile")
    settings = declare(sp, prefix + "user:{a}:settings", "settings")
    assert [profile("ada:settings"), settings("ada")] == ["profile", "settings"]
    assert (len(sp.list_keys(prefix)), caplog.text) == (2, "")


def test_invalidate_still_removes_what_another_process_has_cached(sp, urls, prefix):
    profile, _settings = declare(sp, prefix + "user:{a}"), declare(sp, prefix + "user:{a}:settings")
    with Simpul(urls) as other:
        declare(other, prefix + "user:{a}")("ada:settings")
    assert profile.invalidate("ada:settings") == 1


def test_template_counts_while_any_of_its_functions_lives(sp, prefix):
    profile = declare(sp, prefix + "user:{a}")
    longer = [declare(sp, prefix + "user:{a}:settings") for _ in range(3)]
    for expected in (None, None, "own"):
        del longer[-1 if len(longer) == 3 else 0]
        gc.collect()
        profile("ada:settings")
        assert sp.get(prefix + "user:ada:settings", strong=True) == expected


def test_client_with_cached_functions_can_be_pickled(sp, prefix):
    _functions = declare(sp, prefix + "user:{a}"), declare(sp, prefix + "user:{a}:settings")
    with pickle.loads(pickle.dumps(sp)) as copy:  # noqa: S301
        assert declare(copy, prefix + "user:{a}")("ada") == "own"
