"""The steps of a restore, for one Redis server or a replication group, on any platform.

1. One server, the *keeper*, gets a checked copy of the new data beside its own. Nothing else has changed yet.
2. Every volume is marked, and a marked server does not start. The leader prefers the newest data, so a single server
   that started with its previous data would overwrite the restored data.
3. The servers stop. Each moves its data aside, and the keeper takes the new data.
4. The marks are removed, the servers start, and the keeper becomes the primary.

An undo is a restore whose new data is a folder that step 3 has left. After a failure, all steps are repeated.
"""

from __future__ import annotations

import json
import re
import shutil
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import datetime, timezone
from pathlib import Path
from typing import IO, Any

from simpul_server.restore.platform import Platform, RestoreError

POLL_EVERY_S = 1.0
NODE_WAIT_S = 300.0
"""How long to wait until a node responds. The nodes of a new installation may still be starting."""
READY_WAIT_S = 1_800.0
"""How long to wait until the servers have loaded and copied the data."""
RECONNECT_WAIT_S = 30.0
"""How long a node may go on reporting its refusal of the previous data."""

_VOLUME_PROGRAM = Path(__file__).with_name("volume.py")
_LOAD_EMPTY_SNAPSHOT = r"""
server=$(command -v redis-server || echo valkey-server)
if $server --version | grep ' v=6\.' >&2; then echo 'A restore needs Redis 7 or later.' >&2; exit 1; fi
folder=$(mktemp -d) && trap 'rm -r "$folder"' EXIT && cd "$folder" || exit
printf '%s\377\0\0\0\0\0\0\0\0' "$1" > dump.rdb
LC_ALL=C $server --port 0 --unixsocket socket --pidfile pid --save '' |
    { sed '/eady to accept/q' > log; grep -q 'eady to accept' log && kill -9 "$(cat pid)"; } && exit
tail -n 3 log >&2
exit 1
"""
"""Starts the server on an empty snapshot of a format. It is a shell script because the images of Redis lack Python."""

_UNCHANGED = "Nothing was changed."
_MARKED = "This run has replaced no data, but Redis may be stopped or marked. Repeat this command, or use --cancel."
_SWAPPING = (
    "The data may already be replaced, and Redis may be stopped. Correct the cause, and repeat this command. "
    "To go back instead, use --list and --undo."
)


class ForeignData(Exception):
    """The nodes refuse the restored data, because it is of another cluster. The message is the command to adopt it."""


def report(text: str) -> None:
    sys.stdout.write(f"{text}\n")
    sys.stdout.flush()


class Restore:
    """One attempt. Its public methods raise RestoreError, whose message ends with what to do next."""

    def __init__(self, platform: Platform) -> None:
        self._platform = platform
        self._run = f"{datetime.now(timezone.utc):%Y-%m-%dT%H%M%S.%fZ}"

    def from_snapshot(self, file: Path) -> None:
        keeper = self._platform.servers[0]
        with _advising(_UNCHANGED), file.open("rb") as snapshot:
            header = snapshot.read(9)
            if not re.fullmatch(rb"REDIS\d{4}|VALKEY\d{3}", header):
                raise RestoreError(f"{file} is not a snapshot of Redis. Give the redis.rdb of a backup")
            self._describe_volumes()
            self._require_loadable(keeper, header.decode())
            snapshot.seek(0)
            self._call(keeper, "stage_snapshot", snapshot, size=file.stat().st_size)
        self._replace_data(keeper)

    def undo(self, previous: str) -> None:
        """`previous` is SERVER/FOLDER, as `list_previous` prints it."""
        keeper, _, name = previous.partition("/")
        with _advising(_UNCHANGED):
            if previous not in self._previous_data():
                raise RestoreError(f"there is no previous data named {previous!r}. Use a name that --list prints")
            self._call(keeper, "stage_previous", name=name)
        self._replace_data(keeper)

    def list_previous(self) -> None:
        """Prints the data that restores have moved aside, the oldest first."""
        for name, folder in sorted(self._previous_data().items(), key=lambda item: item[1]["name"]):
            role = ", of the primary" if folder["was_primary"] else ""
            report(f"{name}  {folder['bytes']:,} bytes{role}")

    def cancel(self) -> None:
        """Ends an interrupted restore that has not moved any data yet."""
        with _advising(_UNCHANGED):
            if any(volume["is_swapped"] for volume in self._describe_volumes().values()):
                raise RestoreError("the restore has begun to replace the data. Repeat it, or use --list and --undo")
        with _advising("Redis may be stopped. Repeat this command."):
            for server in self._platform.servers:
                self._call(server, "cancel")
            self._platform.start()
        report("No restore is unfinished, and Redis is started.")

    def _replace_data(self, keeper: str) -> None:
        platform = self._platform
        earlier_adoption = self._advised_adoption()
        with _advising(_MARKED):
            primary = self._find_primary()
            # The primary stops last, so that no other server takes over. Its data moves first, so that an undo finds
            # that data as soon as it is too late to cancel.
            servers = sorted(platform.servers, key=lambda server: server != primary)
            report("Stopping Redis to replace its data. If this is interrupted, repeat the command.")
            for server in servers:
                self._call(server, "mark", primary=server == primary if primary else None)
            platform.stop(servers[::-1])
        with _advising(_SWAPPING):
            for server in servers:
                self._swap(server, gets_data=server == keeper)
            for server in servers:
                self._call(server, "finish")
            platform.start()
        if earlier_adoption:
            self._wait_until_withdrawn(earlier_adoption)
        self._wait_until_served(keeper)

    # The volumes

    def _describe_volumes(self) -> dict[str, Any]:
        """Also shows that every volume can be reached, before any is changed."""
        return {server: self._call(server, "describe") for server in self._platform.servers}

    def _previous_data(self) -> dict[str, Any]:
        volumes = self._describe_volumes()
        return {f"{server}/{folder['name']}": folder for server in volumes for folder in volumes[server]["previous"]}

    def _require_loadable(self, server: str, snapshot_format: str) -> None:
        """redis-check-rdb accepts formats that the server does not, and may be of another version."""
        try:
            self._platform.run_beside_redis(server, ["sh", "-c", _LOAD_EMPTY_SNAPSHOT, "sh", snapshot_format])
        except RestoreError as error:
            raise RestoreError(f"{server} did not load a snapshot of the format {snapshot_format}: {error}") from None

    def _swap(self, server: str, *, gets_data: bool) -> None:
        previous = self._call(server, "swap", gets_data=gets_data, outdated=list(self._platform.outdated_files))
        outcome = "restored" if gets_data else "emptied"
        kept = f"its previous data is in {self._platform.folder}/{previous['name']}" if previous else "it had no data"
        report(f"{server}: {outcome}; {kept}")
        if previous and previous["was_primary"]:
            report(f"To go back to that data: --undo {server}/{previous['name']}")

    def _call(self, server: str, step: str, data: IO[bytes] | None = None, **arguments: Any) -> Any:
        """Runs a method of volume.Volume. The program travels with the request, so the image may be of any release."""
        platform, program = self._platform, _VOLUME_PROGRAM.read_bytes()
        volume = {"folder": platform.folder, "mark": platform.mark, "settings": platform.settings, "run": self._run}
        request = json.dumps({"volume": volume, "step": step, "arguments": arguments})
        loader = f"import sys; exec(sys.stdin.buffer.read({len(program)}))"
        with tempfile.TemporaryFile() as stdin:
            stdin.write(program)
            if data:
                shutil.copyfileobj(data, stdin)
            stdin.seek(0)
            try:
                return json.loads(platform.run_on_volume(server, ["python3", "-Ic", loader, request], stdin))
            except (RestoreError, ValueError) as error:
                raise RestoreError(f"{server}: {error}") from None

    # The nodes

    def _status(self) -> Any:
        return json.loads(self._platform.run_simpul("status", "--json"))

    def _states(self, status: Any) -> dict[str, str]:
        """The state of each server of the group that takes part in the restore."""
        return {
            server: member["state"]
            for server in self._platform.servers
            for member in status["redis_group"]
            if server in (member["address"], member["address"].rpartition(":")[0])
        }

    def _find_primary(self) -> str | None:
        if not self._platform.is_group:
            return self._platform.servers[0]
        try:
            states = self._states(self._status())
        except RestoreError as error:
            report(f"No node says which server is the primary: {error}")
            return None
        return next((server for server, state in states.items() if state == "primary"), None)

    def _advised_adoption(self) -> str:
        """The command that a node advises because Redis has another cluster's data. Empty if no node advises one."""
        try:
            return _adoption_in(json.dumps(self._status()["wrong"]))
        except RestoreError:
            return ""

    def _wait_until_withdrawn(self, adoption: str) -> None:
        """A node repeats its last refusal until it has seen the new data. If it stays, that has the same owner."""
        obstacle = "the nodes still report the owner of the previous data"
        with suppress(RestoreError):
            _wait_for(lambda: obstacle if self._advised_adoption() == adoption else "", RECONNECT_WAIT_S)

    def _wait_until_served(self, keeper: str) -> None:
        failover = ("redis", "failover", keeper, "--accept-loss")
        advice = "The data is replaced, but not in use yet. See the logs of Redis, and `simpul status`."
        if self._platform.is_group:
            advice += f" If the group has no primary, run: simpul {' '.join(failover)}"
        try:
            with _advising(advice):
                _wait_for(self._node_obstacle, NODE_WAIT_S)
                if self._platform.is_group:
                    _wait_for(lambda: self._failover_obstacle(*failover), READY_WAIT_S)
                _wait_for(self._serving_obstacle, READY_WAIT_S)
        except ForeignData as adoption:
            report(f"The data is replaced, and is of another cluster. Now adopt it with `{adoption}`:")
            report(f"see {self._platform.manual}#adopt-the-data")
        else:
            report("The nodes use the restored data. Before you start workers: docs/operate/backup.md#after-a-restore")

    def _node_obstacle(self) -> str:
        self._status()
        return ""

    def _failover_obstacle(self, *failover: str) -> str:
        try:
            self._platform.run_simpul(*failover, "--wait", "5")
        except RestoreError as error:
            _raise_if_foreign(str(error))
            if "was chosen" not in str(error):  # otherwise the leader goes on by itself
                raise
        return ""

    def _serving_obstacle(self) -> str:
        status = self._status()
        _raise_if_foreign(json.dumps(status["wrong"]))
        if self._platform.is_group:
            states = self._states(status)
            unsettled = [server for server in states if states[server] not in ("primary", "in_sync", "backup")]
            if unsettled:
                return ", ".join(f"{server} is {states[server]}" for server in unsettled)
        partitions = status["partitions"]
        is_accepted = all(view and view["is_blessed"] for view in status["redis"].values())
        if not is_accepted or partitions["astray"] or not partitions["fences"]:
            return " ".join(fault["detail"] for fault in status["wrong"]) or "the nodes do not use Redis yet"
        return ""


def _adoption_in(text: str) -> str:
    found = re.search(r"simpul adopt \w+", text)
    return found[0] if found else ""


def _raise_if_foreign(text: str) -> None:
    if adoption := _adoption_in(text):
        raise ForeignData(adoption)


def _wait_for(obstacle: Callable[[], str], timeout_s: float) -> None:
    """Polls until `obstacle` returns no text and raises no RestoreError. Reports each new obstacle."""
    deadline_s, reported = time.monotonic() + timeout_s, ""
    while True:
        try:
            found = obstacle()
        except RestoreError as error:
            found = str(error)
        if not found:
            return
        if time.monotonic() >= deadline_s:
            raise RestoreError(found)
        if found != reported:
            report(f"waiting: {found}")
            reported = found
        time.sleep(POLL_EVERY_S)


@contextmanager
def _advising(advice: str) -> Iterator[None]:
    """Adds the state of the restore, and what to do, to any failure."""
    try:
        yield
    except (RestoreError, OSError) as error:
        raise RestoreError(f"{error}\n{advice}") from None
    except KeyboardInterrupt:
        raise RestoreError(f"it was interrupted\n{advice}") from None
