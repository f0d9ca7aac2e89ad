"""Stands in for Sentry and for a collector of OpenTelemetry, and keeps what the real SDKs send."""

import gzip
import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any


class Collector(ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.documents: list[dict[str, Any]] = []
        """Each line of Sentry's envelopes, and each request of OTLP."""
        self.status = 200

    @property
    def variables(self) -> dict[str, str]:
        """Points the SDKs here, and keeps their resource detectors from asking a cloud's metadata service."""
        address = f"127.0.0.1:{self.server_port}"
        return {
            "SENTRY_DSN": f"http://key@{address}/1",
            "OTEL_EXPORTER_OTLP_ENDPOINT": f"http://{address}",
            "OTEL_EXPORTER_OTLP_PROTOCOL": "http/json",
            "OTEL_METRICS_EXPORTER": "none",
            "OTEL_LOGS_EXPORTER": "none",
            "OTEL_NODE_RESOURCE_DETECTORS": "env",
        }

    def sentry_errors(self) -> list[dict[str, Any]]:
        return [document for document in self.documents if "exception" in document]

    def sentry_spans(self) -> list[dict[str, Any]]:
        return [item for document in self.documents for item in document.get("items", []) if "span_id" in item]

    def otlp_spans(self) -> list[dict[str, Any]]:
        resources = [resource for document in self.documents for resource in document.get("resourceSpans", [])]
        return [span for resource in resources for scope in resource["scopeSpans"] for span in scope["spans"]]


class _Handler(BaseHTTPRequestHandler):
    server: Collector

    def do_POST(self) -> None:
        length = self.headers["content-length"]
        body = self.rfile.read(int(length)) if length else b"".join(iter(self._read_chunk, b""))
        if self.headers["content-encoding"] == "gzip":
            body = gzip.decompress(body)
        self.server.documents.extend(map(json.loads, body.splitlines()))
        self.send_response(self.server.status)
        self.send_header("content-length", "0")
        self.end_headers()

    def _read_chunk(self) -> bytes:
        size = int(self.rfile.readline(), 16)
        return self.rfile.read(size + len(b"\r\n"))[:size]


@contextmanager
def collecting() -> Iterator[Collector]:
    with Collector() as collector:
        threading.Thread(target=collector.serve_forever, args=(0.01,)).start()
        try:
            yield collector
        finally:
            collector.shutdown()
