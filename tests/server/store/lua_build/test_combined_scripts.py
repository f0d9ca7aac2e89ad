"""Combined calls do not bypass an edited lock script."""

import pytest

from simpul_server.store.lua_build import bundle, combined_scripts
from tests.harness.nodes.edited_releases import edited_scripts


def test_digest_is_that_of_the_shipped_lock_scripts() -> None:
    advice = "check whether the combined scripts need your change too, and then update ORIGINALS_DIGEST"
    assert combined_scripts.digest_of_originals(bundle.sources_dir()) == combined_scripts.ORIGINALS_DIGEST, advice


@pytest.mark.slow
@pytest.mark.parametrize("original", combined_scripts.ORIGINALS)
def test_set_with_an_edited_lock_script_has_no_combined_lock_scripts(tmp_path, monkeypatch, original) -> None:
    all_names = set(bundle.shipped().scripts)
    edit = "local owner = ARGV.owner", "local owner = string.lower(ARGV.owner)"
    sources = edited_scripts(tmp_path, {f"lua/{original}": (edit,)})
    monkeypatch.setattr(bundle, "sources_dir", lambda: sources / "lua")
    monkeypatch.setattr(bundle, "_prebuilt", None)
    edited = bundle.shipped.__wrapped__()
    assert all_names - set(edited.scripts) == {"lock.acquire_combined"}
    assert bundle.unpack(bundle.pack(edited)).version == edited.version
