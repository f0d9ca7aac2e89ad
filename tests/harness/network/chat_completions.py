"""An imitation of a chat-completions server on loopback, for the real `openai` package.

    with ChatServer(lambda request: completion("Paris")) as server, server.client() as client:
        client.chat.completions.create(model="m", messages=[...])

A script gets a `Request` of scripted_server.py, and runs in the connection's thread, so it may block.
"""

import json
from collections.abc import Iterable
from typing import Any

import openai

from tests.harness.network.scripted_server import Request, ScriptedServer, json_response
from tests.harness.support import DEADLINE_S

_API_KEY = "dummy"
_JSON = "Content-Type: application/json"
_REQUEST_ID = "X-Request-Id: req-1"
_ENVELOPE = {"id": "chatcmpl-1", "created": 1_800_000_000, "model": "imitation"}


class ChatServer(ScriptedServer):
    @property
    def environment(self) -> dict[str, str]:
        """For a program that calls `OpenAI()` without arguments."""
        return {"OPENAI_BASE_URL": f"{self.url}/v1", "OPENAI_API_KEY": _API_KEY}

    def client(self) -> openai.OpenAI:
        return openai.OpenAI(base_url=f"{self.url}/v1", api_key=_API_KEY, max_retries=0, timeout=DEADLINE_S)

    def async_client(self) -> openai.AsyncOpenAI:
        return openai.AsyncOpenAI(base_url=f"{self.url}/v1", api_key=_API_KEY, max_retries=0, timeout=DEADLINE_S)


def tool_call(name: str, arguments: dict[str, Any], call_id: str = "call-1") -> dict[str, Any]:
    return {"id": call_id, "type": "function", "function": {"name": name, "arguments": json.dumps(arguments)}}


def completion(content: str | None = None, tool_calls: Iterable[dict[str, Any]] = (), **choice: Any) -> bytes:
    """A whole response. `choice` replaces fields of its only choice, such as `finish_reason`."""
    message: dict[str, Any] = {"role": "assistant", "content": content}
    if calls := list(tool_calls):
        message["tool_calls"] = calls
    choices = [{"index": 0, "message": message, "finish_reason": "tool_calls" if calls else "stop"} | choice]
    usage = {"prompt_tokens": 5, "completion_tokens": 2, "total_tokens": 7}
    return json_response(
        _ENVELOPE | {"object": "chat.completion", "choices": choices, "usage": usage}, _JSON, _REQUEST_ID
    )


def stream(
    request: Request,
    tokens: Iterable[str] = (),
    tool_calls: Iterable[dict[str, Any]] = (),
    finish_reason: str | None = "stop",
    repeats_role: bool = False,
) -> bytes:
    """The response to `stream=True`. It sends each token at once, so a generator can pause between tokens.

    With tool calls, the `finish_reason` "stop" becomes "tool_calls". With `repeats_role`, every chunk has the role.
    """

    def send_delta(delta: dict[str, Any], finish_reason: str | None = None) -> None:
        if repeats_role:
            delta = {"role": "assistant"} | delta
        choices = [{"index": 0, "delta": delta, "finish_reason": finish_reason}]
        request.connection.sendall(
            _event(json.dumps(_ENVELOPE | {"object": "chat.completion.chunk", "choices": choices}))
        )

    calls = [{"index": index} | call for index, call in enumerate(tool_calls)]
    request.connection.sendall(
        b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n"
    )
    send_delta({"role": "assistant"})
    for token in tokens:
        send_delta({"content": token})
    if calls:
        send_delta({"tool_calls": calls})
    send_delta({}, "tool_calls" if calls and finish_reason == "stop" else finish_reason)
    return _event("[DONE]") + _http_chunk(b"")


def rate_limited(retry_after: int | str) -> bytes:
    error = {"message": "Too many requests", "type": "rate_limit_error", "code": "rate_limit_exceeded"}
    return json_response({"error": error}, _JSON, f"Retry-After: {retry_after}", status=429)


def bad_request(message: str) -> bytes:
    return json_response({"error": {"message": message, "type": "invalid_request_error"}}, _JSON, status=400)


def _event(data: str) -> bytes:
    return _http_chunk(f"data: {data}\n\n".encode())


def _http_chunk(data: bytes) -> bytes:
    return b"%x\r\n%b\r\n" % (len(data), data)
