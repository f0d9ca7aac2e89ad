"""A start at which nothing is wrong logs no false warning about Redis."""

import re

UNTIL_ROLES_ARE_ASSIGNED = re.compile("it is a replica, and this node waits|too few replicas are in sync")
"""Both are true for a moment in a new group, and a node may notice them."""


def warnings_of(node):
    return re.findall(r" warn +(?:store|decisions) +(.*)", node.log.read_text())


def test_first_start_logs_only_true_warnings_and_a_restart_none(group, node):
    group.wait_until_in_sync(node)
    of_first_start = warnings_of(node)
    assert [warning for warning in of_first_start if not UNTIL_ROLES_ARE_ASSIGNED.search(warning)] == []

    node.stop()
    node.start()
    group.wait_until_in_sync(node)

    assert warnings_of(node) == of_first_start
