"""A node accepts the examples of every operation, which the API document shows and other tests send."""

import pytest
from simpul.transport.call import Call
from simpul.transport.verdict import is_success

from simpul_server.api.operation import Operation
from simpul_server.catalog import OPERATIONS
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.operation_examples import DATA_OPERATIONS, REMEDY, example_of, prepare


@pytest.mark.parametrize("operation", DATA_OPERATIONS, ids=lambda operation: operation.path)
def test_first_example_succeeds_on_the_example_data(loop_node: LoopNode, operation: Operation) -> None:
    path = operation.path
    response = loop_node.post(path, prepare(loop_node, path, example_of(operation)))
    assert response.status < 500, f"The operation failed, and the node's log below has the cause: {response.json}"
    assert response.status == 200, f"{REMEDY}. The response was {response.json}"
    assert is_success(Call(path, b"{}"), 200, response.body), (
        "Clients would take this response for a gateway's notice. Declare a `success_pattern`, and run `make generate`"
    )


def test_examples_without_their_data_get_only_declared_errors(loop_node: LoopNode) -> None:
    for operation in OPERATIONS:
        expected = {error.code for error in operation.errors if error.status in (404, 409)}
        if operation.path == "/cluster/adopt":
            expected.add("field_invalid")  # Redis has no data of the cluster that the example names
        for request, _ in operation.examples:
            without_wait = {"timeout": 0} if "timeout" in request else {}
            response = loop_node.post(operation.path, {**request, **without_wait})
            assert response.status == 200 or response.json["code"] in expected, (
                f"Correct the example of {operation.path}, or add this error to its `errors`: {response.json}"
            )
