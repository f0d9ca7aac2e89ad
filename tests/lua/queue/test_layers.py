from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.lua_modules import split_uses

LAYERS = ["storage", "steps", "jobs", "delivery", "publishing"]


def test_queue_modules_use_only_their_own_layer_and_lower_ones():
    modules = list((bundle.sources_dir() / "queue" / "lib").rglob("*.lua"))
    assert {path.parent.name for path in modules} == set(LAYERS)
    for path in modules:
        uses, _ = split_uses(path.read_text(encoding="utf-8"))
        used_layers = {name.split("/")[2] for name in uses if name.startswith("queue/")}
        assert used_layers <= set(LAYERS[: LAYERS.index(path.parent.name) + 1]), path.name
