"""The texts of fences, which Redis stores and nodes of other releases read."""

import pytest

from simpul_server.store.fence_format import closed_fence, generation_of, migrating_fence, open_fence, suffix_of


def test_stored_fence_texts_are_unchanged():
    assert (open_fence(7, "ab12"), closed_fence(7), migrating_fence(7)) == ("7.ab12", "7.restoring", "7.migrating")


@pytest.mark.parametrize(
    ("fence", "generation", "suffix"), [("131071.ab12", 131_071, "ab12"), ("", 0, ""), ("no fence", 0, "")]
)
def test_fence_is_split_into_generation_and_suffix(fence, generation, suffix):
    assert (generation_of(fence), suffix_of(fence)) == (generation, suffix)
