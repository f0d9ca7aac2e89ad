"""A cached function never gets the result of another function, or of another argument, that spells the same key."""

from decimal import Decimal
from uuid import UUID

import pytest

from tests.client.either_client import done, for_client


def declare(client, template, result):
    """The function takes the fields `a` and `b`, and ignores those that the template lacks."""
    ignored = [field for field in "ab" if "{" + field + "}" not in template]
    return client.cached(template, ttl=600, ignore=ignored)(for_client(client, lambda a, b="b": result))


@pytest.mark.parametrize(
    ("template", "other_template", "argument"),
    [
        ("user:{a}", "user:{a}:settings", "ada:settings"),
        ("user:{a}", "user:{a}:{b}", "ada:b"),
        ("user:{a}", "user:by-id:{a}", "by-id:ada"),
        ("user:{a}", "user:all", "all"),
    ],
)
async def test_functions_whose_templates_spell_one_key_get_their_own_results(
    client, name, caplog, *, template, other_template, argument
):
    prefix = name()
    function, other = declare(client, prefix + template, "own"), declare(client, prefix + other_template, "other")
    results = [await done(other("ada")), await done(function(argument)), await done(other("ada"))]
    results += [await done(function.refresh(argument)), await done(other("ada"))]
    assert results == ["other", "own", "other", "own", "other"]
    assert len(caplog.messages) == 2, "each function logs the collision once"


def test_functions_with_one_template_get_their_own_results_also_from_local_copies(sp, name):
    sp._local_cache.entries_max = 100
    cached = sp.cached(name() + ":{user}", ttl=600)

    @cached
    def email(user):
        return "ada@example.org"

    @cached
    def password(user):
        return "secret"

    assert [password("ada"), password("ada"), email("ada"), email("ada")] == ["secret"] * 2 + ["ada@example.org"] * 2


@pytest.mark.parametrize("argument", [7, 7.5, Decimal("9.90"), UUID(int=7), ["a"]], ids=repr)
async def test_value_and_the_text_that_spells_it_get_their_own_results(client, name, argument):
    function = client.cached(name() + ":{a}", ttl=600)(for_client(client, lambda a: type(a).__name__))
    results = [await done(function(given)) for given in (argument, str(argument), argument)]
    assert results == [type(argument).__name__, "str", type(argument).__name__]
    assert await done(function.invalidate(str(argument))) == 1, "both have one key"


def test_argument_that_only_looks_like_a_longer_key_is_cached_and_refreshed(sp, name, caplog):
    prefix, titles = name(), ["old"]
    title = sp.cached(prefix + "post:{slug}", ttl=600)(lambda slug: titles[-1])
    _comments = declare(sp, prefix + "post:{a}-vacation", "comments")
    title("summer-vacation")
    titles.append("new")
    assert [title("summer-vacation"), title.refresh("summer-vacation")] == ["old", "new"]
    assert (sp.get(prefix + "post:summer-vacation", strong=True), caplog.text) == ("new", "")


def test_value_without_a_maker_is_a_hit(sp, name):
    prefix = name()
    sp.put(prefix + ":ada", "stored")
    assert declare(sp, prefix + ":{a}", "computed")("ada") == "stored"
