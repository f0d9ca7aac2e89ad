"""Reads what a node reports about its Redis: replicas, risks, warnings and faults."""

from click.testing import CliRunner
from simpul.cli.main import cli

from tests.harness.support import HttpNode, NodeProcess, wait_until
from tests.simulator.timed import TimedNode


def view(node: TimedNode) -> dict:
    (found,) = node.get("/cluster").json["redis"].values()
    return found


def in_sync_ports(node: NodeProcess) -> list[int]:
    (view,) = node.get("/cluster").json["redis"].values()
    return [int(address.rpartition(":")[2]) for address in view["in_sync"]] if view else []


def risks(node: NodeProcess) -> dict[str, str]:
    (view,) = node.get("/cluster").json["redis"].values()
    return view["risks"]


def details(node: HttpNode, kind: str) -> str:
    return " ".join(found["detail"] for found in node.get("/cluster").json["early_warnings"] if found["kind"] == kind)


def status_text(node: HttpNode) -> str:
    """The output of `simpul status` on one line. Checks that the node still counts as healthy."""
    result = CliRunner().invoke(cli, ["status", "--url", node.url])
    assert (result.exit_code, node.get("/readyz").status) == (0, 200), result.output
    return " ".join(result.output.split())


def wait_for_fault(node: NodeProcess, text: str) -> dict:
    def find() -> dict | None:
        return next((fault for fault in node.get("/cluster").json["wrong"] if text in fault["detail"]), None)

    return wait_until(find, f"the status to say {text!r}")
