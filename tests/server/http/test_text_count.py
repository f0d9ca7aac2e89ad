"""Texts in payloads do not count towards the limit of a request, however deep in the request a payload is."""

from typing import Any

import msgspec
import pytest

from simpul_server.error_registry import FieldInvalid
from simpul_server.http.text_count import TextCount
from simpul_server.limits import TEXTS_MAX
from simpul_server.queue.admin.import_messages import ImportRequest
from simpul_server.queue.jobs.batch import BatchRequest

TEXTS = [""] * (TEXTS_MAX + 1)


@pytest.mark.parametrize(
    ("request_type", "body"),
    [
        (ImportRequest, {"messages": [{"data": TEXTS}]}),
        (ImportRequest, {"messages": [{"journal": {"steps": [{"result": TEXTS}]}}]}),
        (ImportRequest, {"messages": [{"journal": {"signals": [{"data": TEXTS}]}}]}),
        (BatchRequest, {"then": {"data": TEXTS}}),
    ],
)
def test_only_texts_outside_of_payloads_count(request_type: type[msgspec.Struct], body: dict[str, Any]) -> None:
    count = TextCount(request_type)
    count.check(msgspec.json.encode(body))
    with pytest.raises(FieldInvalid, match="outside of payloads"):
        count.check(msgspec.json.encode(body | {"topic": TEXTS}))
