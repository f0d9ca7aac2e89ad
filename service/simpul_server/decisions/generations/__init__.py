"""The leader's recovery from a possible data loss: it raises the generation, fences Redis, and restores the holds.

Read `control` first. It has the steps of one pass, and is the reconciler's only contact.

    core/           the rules and the leader's records, without I/O or a clock
    observe         reads fences, tokens and clocks
    execute         proposes a generation, and installs its fence
    restoration     restores the holds, opens the partitions, and shortens quarantines
    primary_checks  which connections are verified, and which have failed in this pass
    assembly        creates these components

Each other module serves one of these steps.
"""
