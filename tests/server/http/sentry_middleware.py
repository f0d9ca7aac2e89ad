"""Sentry's middleware for a node process. What Sentry would send is appended to the file SENTRY_FILE."""

import os
from pathlib import Path

import sentry_sdk
from sentry_sdk.envelope import Envelope
from sentry_sdk.integrations.asgi import SentryAsgiMiddleware
from sentry_sdk.integrations.starlette import StarletteIntegration
from sentry_sdk.transport import Transport
from starlette.middleware import Middleware

from tests.server.http import sample_middleware


class FileTransport(Transport):
    def capture_envelope(self, envelope: Envelope) -> None:
        with Path(os.environ["SENTRY_FILE"]).open("ab") as file:
            file.write(envelope.serialize())


sentry_sdk.init(
    transport=FileTransport(),
    traces_sample_rate=1.0,
    auto_enabling_integrations=False,
    integrations=[StarletteIntegration()],
)
MIDDLEWARE = [Middleware(SentryAsgiMiddleware), *sample_middleware.MIDDLEWARE]
