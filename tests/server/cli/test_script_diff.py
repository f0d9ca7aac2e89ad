"""What `simpul scripts diff` counts as a change."""

from simpul_server.cli.script_diff import diff_lines


def test_diff_ignores_spaces_between_tokens_but_not_in_strings() -> None:
    sources = {"old": 'if a==1 then\nreturn{"x,y"}\nend', "new": 'if a == 1 then\n  return { "x, y" }\nend'}
    before, after = (
        {"version": version, "layout": 7, "reads": [7], "scripts": {"cache.get": {"source": source}}}
        for version, source in sources.items()
    )
    changes = [line for line in diff_lines(before, after) if line.startswith(("-", "+"))]
    assert changes == ["--- old/cache.get.lua", "+++ new/cache.get.lua", '-return{"x,y"}', '+  return { "x, y" }']
