"""The ids of a purge, a redrive or a kick."""

import pytest
from simpul.queue.id_parts import parts_of


def test_dictionary_of_options_is_not_taken_for_ids():
    with pytest.raises(TypeError, match="Pass only the list"):
        parts_of({"ids": ["reminder-7"]})


def test_dictionary_that_is_keyed_by_ids_is_accepted():
    assert parts_of({"reminder-7": "Ada"}) == [["reminder-7"]]
