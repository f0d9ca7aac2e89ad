"""Runs the scenarios in testdata/, which show what the leader decides about the data in Redis.

In a file, each line at the margin is a comment or a command, and the indented lines are the command's expected output:

    pass                      the leader checks Redis, as it does after a node has reported a problem
    idle_pass                 the pass of each second
    EVENT [PRIMARY [VALUE]]   an event of `Scenario` or `History`, as in `fail_over redis1 lagging`

A scenario begins in generation 1, with partitions 0 and 2 on redis1, and 1 and 3 on redis2. The only node knows one
hold in each partition, and its leases can run for two hours. The output has the partitions, fence and reply of each
script call, and after `=>` the state at the end of the pass.

After an intended change, rewrite the files and review their diff:

    python -m tests.server.decisions.generations.traces

For generated cases, compare the output of `histories 1000` in this package.
"""

import asyncio
import tempfile
from collections import defaultdict
from contextlib import closing
from pathlib import Path
from unittest.mock import patch

from simpul_server.decisions.generations import clean_restart
from simpul_server.decisions.generations.control import Disputed, Foreign
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.errors import SimpulError
from simpul_server.runtime import system_calls
from tests.harness.in_process.fenced_redis import SET
from tests.harness.support import RedisServer
from tests.server.decisions.generations.generation_leader import READ_ONLY
from tests.server.decisions.generations.histories import HOUR_MS, History

FILES = sorted(Path(__file__).with_name("testdata").glob("*.txt"))
_INDENT = "    "
_SHOWN_ARGUMENTS = ("quarantine_ms", "jump_ms", "adopted")


class Scenario(History):
    """A history without random events."""

    def __init__(self, port):
        super().__init__(port, seed=0)
        self.interruption_rate = 0
        self.replicas.are_connected = True
        self._old_leases_ms = 2 * HOUR_MS
        self._output = []
        """Pairs of a text and the partitions to which it applies."""
        self._run_script = self.redis.scripts.run
        self.redis.scripts.run = self._trace_script

    async def execute(self, command):
        """Runs one command, and returns the lines of its output."""
        self._output = []
        match command.split():
            case ["pass"]:
                self.control.check_all_again()
                await self._trace_pass()
            case ["idle_pass"]:
                await self._trace_pass()
            case [event]:
                getattr(self, event)()
            case [event, primary, *values]:
                (self.link,) = (link for link in self.redis.links if link.address.startswith(primary))
                getattr(self, event)(*values)
        return [f"{partitions} {text}" if partitions else text for text, partitions in self._output]

    def _print(self, text, *partitions):
        """Consecutive equal texts about partitions share a line."""
        if partitions and self._output and self._output[-1][0] == text:
            self._output[-1][1].extend(partitions)
        else:
            self._output.append((text, list(partitions)))

    async def _trace_pass(self):
        self.now_s += 1
        running = asyncio.all_tasks()
        try:
            await self.control.fence(lambda *_: self.opposing_nodes)
            await self.control.restore()
        except (Refused, SimpulError, Disputed, Foreign) as error:
            self._print(f"the pass fails: {type(error).__name__}")
        await asyncio.gather(*asyncio.all_tasks() - running, return_exceptions=True)
        _, refusals = self.control.partial_failure()
        for refusal in refusals:
            self._print("reported to the nodes as refused", *refusal.partitions)
        by_state = defaultdict(list)
        for partition, fence in zip(self.redis.keys.partitions, self.redis.values("fence"), strict=True):
            state = f"Redis has {_fence(fence)}; the leader records: {self._leader_record(partition)}"
            by_state[state].append(partition.number)
        for state, partitions in by_state.items():
            self._print(f"=> {partitions} {state}")

    def _leader_record(self, partition):
        record = self.control._records[partition]
        facts = {
            f"installation {record.installation.name.lower()}": record.awaits_fence,
            "closed": record.is_closed,
            "restored": record.is_restored,
            "quarantined": record.is_quarantined(self.now_s),
        }
        return ", ".join(fact for fact, holds in facts.items() if holds) or "nothing"

    async def _trace_script(self, link, script, partition, fence, /, **arguments):
        shown = [f"{name}={arguments[name]}" for name in _SHOWN_ARGUMENTS if arguments.get(name)]
        call = " ".join([script, _fence(fence), *shown])
        try:
            reply = await self._run_script(link, script, partition, fence, **arguments)
        except (Refused, SimpulError) as error:
            self._print(f"{call} -> {type(error).__name__}", partition.number)
            raise
        self._print(f"{call} -> {reply.code}", partition.number)
        return reply

    async def propose(self, command):
        self._print(f"propose {type(command).__name__}")
        await super().propose(command)
        generation = self.state.generations[-1]
        self._print(f"generation {generation.number} (is_loss_certain={generation.is_loss_certain}): {generation.why}")

    async def adopt_leases(self, lease_ms):
        self._print(f"adopt leases of {lease_ms} ms")

    async def of(self, *arguments):
        pages = await super().of(*arguments)
        self._print(f"ask the node for its holds -> {'ok' if pages else 'no response'}")
        return pages

    def track_generation(self, _):
        return

    def old_leases_left_ms(self, _, without=()):
        return 0 if without else self._old_leases_ms

    # Events that a history lacks, or has with random details

    def halve_old_leases(self):
        self._old_leases_ms //= 2

    def fail_over(self, replica):
        self._replace_process({"complete": "c", "excused": "e", "lagging": "l"}[replica])

    def refuse_script(self, script):
        self.link.on_call[script] = lambda: READ_ONLY

    def lose_replies(self, script):
        self.link.answers_lost.add(script)

    def break_proposals(self):
        self.proposals = "commit without a response"

    def load_other_data(self):
        self.redis.be_of("theirs", 5)


def _fence(fence):
    return fence.replace(SET.version, "open") if fence else "no fence"


async def replay(port, text):
    """Returns the text of a scenario with the output that its commands have now."""
    scenario, lines = Scenario(port), []
    with (
        closing(scenario.redis),
        patch.object(system_calls, "clock_s", lambda _: scenario.now_s),
        patch.dict(clean_restart._successors),
    ):
        await scenario.execute("pass")
        for line in text.splitlines():
            if line.startswith(_INDENT):
                continue
            lines.append(line)
            if line and not line.startswith("#"):
                lines += [_INDENT + output for output in await scenario.execute(line)]
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        server = RedisServer(Path(folder)).start()
        try:
            for file in FILES:
                file.write_text(asyncio.run(replay(server.port, file.read_text())))
        finally:
            server.kill()
