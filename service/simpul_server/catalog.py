"""The whole API: all operations and reads that the files of these packages declare."""

from simpul_server.api.operation import operations_in
from simpul_server.api.read import reads_in
from simpul_server.http.api_document.openapi import Section


def _section(name: str, about: str, *packages: str) -> Section:
    return Section(
        name,
        about,
        tuple(operation for package in packages for operation in operations_in(package)),
        tuple(read for package in packages for read in reads_in(package)),
    )


SECTIONS = (
    _section("Locks", "Leases on names, with fencing tokens, and who waits for them.", "simpul_server.lock"),
    _section("Queues", "Messages that are delivered until they are acknowledged.", "simpul_server.queue"),
    _section("Events", "Live events of locks and topics.", "simpul_server.events"),
    _section("Caches", "Values with versions, and copies of them on every node.", "simpul_server.cache"),
    _section("Groups", "Several operations in one step: all of them, or none.", "simpul_server.atomic"),
    _section(
        "Cluster",
        "The cluster state, and how to change it.",
        *("simpul_server.cluster", "simpul_server.scripts"),
    ),
    _section("Access", "API keys with scopes, and tenants with quotas.", "simpul_server.access"),
    _section(
        "Node",
        "The health of one node, and the meaning of error codes.",
        "simpul_server.monitoring",
        "simpul_server.duties",
        "simpul_server.http",
    ),
)
OPERATIONS = tuple(operation for section in SECTIONS for operation in section.operations)
READS = tuple(read for section in SECTIONS for read in section.reads)
