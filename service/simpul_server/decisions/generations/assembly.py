"""Creates the components of this package, and connects them."""

from simpul_server.decisions.generations.clock_control import ClockControl
from simpul_server.decisions.generations.control import GenerationControl
from simpul_server.decisions.generations.core.records import Records
from simpul_server.decisions.generations.execute import FenceWriter, Proposer
from simpul_server.decisions.generations.observe import Inspector
from simpul_server.decisions.generations.primary_checks import PrimaryChecks
from simpul_server.decisions.generations.restoration import NodeLeases, Restoration
from simpul_server.decisions.node.fence_scripts import FenceScripts
from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.recovery.known_holds import KnownHolds
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.keys import Keys
from simpul_server.store.topology.primaries import Primaries


def create_generation_control(
    machine: DecisionMachine,
    primaries: Primaries,
    keys: Keys,
    scripts: FenceScripts,
    *,
    proposer: Proposer,
    tokens: HighestTokens,
    clocks: ClockControl,
    node_statuses: NodeLeases,
    known_holds: KnownHolds,
) -> GenerationControl:
    records = Records(keys.partitions)
    checks = PrimaryChecks(machine, primaries)
    return GenerationControl(
        machine,
        records,
        checks,
        inspector=Inspector(machine, primaries, scripts, records, tokens=tokens, clocks=clocks),
        proposer=proposer,
        writer=FenceWriter(machine, primaries, scripts, records, clocks),
        restoration=Restoration(
            machine,
            primaries,
            scripts,
            records,
            checks=checks,
            clocks=clocks,
            node_statuses=node_statuses,
            known_holds=known_holds,
        ),
    )
