"""The unchanged files of the page on agents, their processes, and the model that they call."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from queue import SimpleQueue
from typing import Any, NamedTuple

import httpx2

from tests.harness.manual_pages import page
from tests.harness.network.chat_completions import ChatServer, bad_request, stream
from tests.harness.network.scripted_server import Request, Script
from tests.harness.support import DEADLINE_S, free_port, wait_until

GUIDE = page("docs/guide/agents.md")
WORKER = "simpul worker assistant"
WEB = "uvicorn assistant_web:app --timeout-graceful-shutdown 5"
PAST_VISIBILITY_S = 61
_NO_TELEMETRY = {
    "DO_NOT_TRACK": "1",
    "OTEL_SDK_DISABLED": "true",
    "PYDANTIC_AI_NO_BANNER": "1",
    "PYDANTIC_AI_NO_VERSION_CHECK": "1",
}


class Model(ChatServer):
    """Uses one of `responses` for each request."""

    def __init__(self) -> None:
        super().__init__(self._respond)
        self.responses: list[bytes | Script] = []

    def _respond(self, request: Request) -> bytes:
        response = self.responses.pop(0) if self.responses else bad_request("the test has no further response")
        return response if isinstance(response, bytes) else response(request)

    @property
    def last_messages(self) -> list[dict[str, Any]]:
        return self.requests[-1].fields["messages"]

    @property
    def tool_results(self) -> list[str]:
        return [message["content"] for message in self.last_messages if message["role"] == "tool"]


class OpenResponse:
    """A streamed response to which the test adds tokens."""

    def __init__(self, first: str) -> None:
        self._tokens: SimpleQueue[str | None] = SimpleQueue()
        self.send(first)

    def __call__(self, request: Request) -> bytes:
        tokens: Iterator[Any] = iter(self._tokens.get, None)
        return stream(request, tokens)

    def send(self, token: str) -> None:
        self._tokens.put(token)

    def finish(self) -> None:
        self._tokens.put(None)


class Refund(NamedTuple):
    user: str
    order: int
    cents: int
    key: str


class Project:
    def __init__(self, folder: Path, node_url: str, model: Model) -> None:
        self.prompt = folder / "prompt.txt"
        self.assistant = folder / "assistant.py"
        self.ledger = folder / "ledger.jsonl"
        self._folder = folder
        self._processes: dict[str, subprocess.Popen[bytes]] = {}
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        self._env = {
            "PATH": os.environ["PATH"],
            "HOME": str(folder),
            "MODEL": "imitation",
            "SIMPUL_URL": node_url,
            "UVICORN_PORT": str(port),
            **model.environment,
            **_NO_TELEMETRY,
        }
        (folder / "static").mkdir()
        for block in GUIDE.blocks:
            (folder / (block.file or "static/index.html")).write_text(block.text)
        for name in ("backend.py", "pydantic_tasks.py"):
            shutil.copy(Path(__file__).with_name(name), folder)

    def start(self, command: str) -> None:
        """Starts the command, unless it is running."""
        if command not in self._processes:
            words = [sys.executable, "-m", *command.split()]
            self._processes[command] = subprocess.Popen(words, cwd=self._folder, env=self._env)

    def serve(self) -> None:
        for command in (WORKER, WEB):
            assert f"`{command}`" in GUIDE.prose
            self.start(command)
        wait_until(self._is_serving, "uvicorn")

    def _is_serving(self) -> bool:
        with suppress(httpx2.ConnectError):
            return httpx2.get(self.url, timeout=DEADLINE_S, trust_env=False).is_success
        return False

    def kill(self, command: str) -> None:
        with self._processes.pop(command) as process:
            process.kill()

    def close(self) -> None:
        for command in list(self._processes):
            self.kill(command)

    def refunds(self) -> list[Refund]:
        return [Refund(*json.loads(line)) for line in self.ledger.read_text().splitlines()]
