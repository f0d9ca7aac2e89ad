"""cache.list_tagged: pages of the names in a tag."""

from tests.lua.runner import Runner


def test_next_page_begins_after_the_last_version_even_if_that_name_has_left(run: Runner) -> None:
    versions = [b"%d" % run.put_with_options(name, tags=("t",)).fields[0] for name in "cba"]
    assert run.call("cache.list_tagged", "t", max=2) == ("ok", [3, versions[1], b"c", b"b"])
    run.remove_tagged("t", "b")
    assert run.call("cache.list_tagged", "t", after=versions[1], max=2) == ("ok", [2, versions[2], b"a"])
    assert run.call("cache.list_tagged", "t", after=versions[2], max=2) == ("ok", [2, b"0"])
