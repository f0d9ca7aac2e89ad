"""etcd on three members without TLS. A write is acknowledged when two of them have it on their disks.

The client uses the gRPC stubs of aetcd directly, at the leader. A lock is one transaction to take it and one to release
it, under a lease that all callers share. aetcd's own lock would add a call for a new lease each time.
"""

import shutil
import subprocess
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from importlib import import_module
from secrets import token_bytes
from typing import Any

from loadtest.stage import BenchError, Missing, Stage, program, require_library
from tests.harness.support import ROOT, START_MOST_S, eventually, free_port

MEMBERS = ("e1", "e2", "e3")
LEASE_S = 3600


class Client:
    def __init__(self, rpc: Any, channel: Any, lease: int) -> None:
        self._rpc, self._kv, self._lease = rpc, rpc.KVStub(channel), lease

    async def put(self, key: str, value: str) -> None:
        await self._kv.Put(self._rpc.PutRequest(key=key.encode(), value=value.encode()))

    async def get(self, key: str) -> str:
        """A linearizable read, which is etcd's default."""
        response = await self._kv.Range(self._rpc.RangeRequest(key=key.encode()))
        return str(response.kvs[0].value.decode())

    async def hold(self, caller: int) -> None:
        key, token, equal = b"lock:%d" % caller, token_bytes(), self._rpc.Compare.EQUAL
        is_free = {"key": key, "result": equal, "target": self._rpc.Compare.CREATE, "create_revision": 0}
        await self._transact(is_free, {"request_put": {"key": key, "value": token, "lease": self._lease}})
        is_ours = {"key": key, "result": equal, "target": self._rpc.Compare.VALUE, "value": token}
        await self._transact(is_ours, {"request_delete_range": {"key": key}})

    async def _transact(self, condition: dict[str, Any], operation: dict[str, Any]) -> None:
        response = await self._kv.Txn(self._rpc.TxnRequest(compare=[condition], success=[operation]))
        if not response.succeeded:
            raise BenchError(f"etcd refused {operation}")


@asynccontextmanager
async def client(stage: Stage, fsync_ms: float | None) -> AsyncIterator[Client]:
    """Starts the members. With `fsync_ms`, a pause of that length replaces each fsync. Raises Missing."""
    require_library("aetcd", "aetcd")
    rpc, ports = import_module("aetcd.rpc"), _start_members(stage, fsync_ms)
    async with AsyncExitStack() as stack:
        channels = [await stack.enter_async_context(rpc.insecure_channel(f"127.0.0.1:{port}")) for port in ports]
        leader = await eventually(_leader_among(rpc, channels), "a leader of etcd", START_MOST_S)
        lease = await rpc.LeaseStub(leader).LeaseGrant(rpc.LeaseGrantRequest(TTL=LEASE_S))
        yield Client(rpc, leader, lease.ID)


def _leader_among(rpc: Any, channels: list[Any]) -> Callable[[], Awaitable[Any]]:
    async def find() -> Any:
        for channel in channels:
            status = await rpc.MaintenanceStub(channel).Status(rpc.StatusRequest(), wait_for_ready=True)
            if status.leader == status.header.member_id:
                return channel
        return None

    return find


def _start_members(stage: Stage, fsync_ms: float | None) -> list[int]:
    """Returns their ports for clients."""
    etcd = shutil.which("etcd", path=ROOT / "build" / "etcd" / "bin") or shutil.which("etcd")
    if etcd is None:
        raise Missing("etcd", "make etcd")
    version = subprocess.run([etcd, "--version"], capture_output=True, text=True, check=True).stdout.split()[2]
    stage.notes.append(f"etcd is version {version}.")
    peer_urls = {name: f"http://127.0.0.1:{free_port()}" for name in MEMBERS}
    members = ",".join(f"{name}={url}" for name, url in peer_urls.items())
    ports = [free_port() for _ in MEMBERS]
    for (name, peer_url), port in zip(peer_urls.items(), ports, strict=True):
        url = f"http://127.0.0.1:{port}"
        own = ("--name", name, "--data-dir", str(stage.folder()), "--initial-cluster", members)
        for_clients = ("--listen-client-urls", url, "--advertise-client-urls", url)
        for_peers = ("--listen-peer-urls", peer_url, "--initial-advertise-peer-urls", peer_url)
        stage.serve(port, *_with_fsyncs_of(fsync_ms), etcd, *own, *for_clients, *for_peers)
    return ports


def _with_fsyncs_of(fsync_ms: float | None) -> tuple[str, ...]:
    """A prefix for the command. etcd calls the kernel without the C library, so the simulated disk cannot reach it."""
    if fsync_ms is None:
        return ()
    calls = "fsync,fdatasync"
    pause = f"inject={calls}:retval=0:delay_enter={round(fsync_ms * 1000)}"
    # With -D, etcd stays the process that the stage stops.
    return (program("strace"), "-D", "-f", "--seccomp-bpf", "-o", "/dev/null", "-e", f"trace={calls}", "-e", pause)
