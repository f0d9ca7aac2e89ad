"""The whole API: all operations and reads that the files of these packages declare."""

from simpul_server.api.operation import operations_in
from simpul_server.api.read import reads_in
from simpul_server.http.api_document.openapi import Section


def _section(name: str, about: str, *packages: str) -> Section:
    return Section(
        name,
        about,
        tuple(one for package in packages for one in operations_in(package)),
        tuple(one for package in packages for one in reads_in(package)),
    )


SECTIONS = (
    _section("Locks", "Leases on names, with fencing tokens, and who waits for them.", "simpul_server.lock"),
    _section("Queues", "Messages that are delivered until they are acknowledged.", "simpul_server.queue"),
    _section("Events", "Live events of locks and topics.", "simpul_server.events"),
    _section("Caches", "Values with versions, and copies of them on every node.", "simpul_server.cache"),
    _section("Groups", "Several operations in one step: all of them, or none.", "simpul_server.atomic"),
    _section(
        "Cluster",
        "Decisions of the cluster, and how to change them.",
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
OPERATIONS = tuple(one for section in SECTIONS for one in section.operations)
READS = tuple(one for section in SECTIONS for one in section.reads)
