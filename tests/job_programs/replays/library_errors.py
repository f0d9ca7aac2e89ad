"""Raises the errors of real libraries, and reads them as a user's handler would. None of them opens a connection.

Each library is imported at its first use, because most programs need one at most.
"""

from collections.abc import Callable
from functools import cache
from typing import Any, NamedTuple


class Library(NamedTuple):
    fail: Callable[[], object]
    error_class: Callable[[], type[Exception]]
    """Evaluated by the `except` clause."""
    read: Callable[[Any], object]


def _boto3() -> Library:
    """The client makes its error classes at the first use of `exceptions`."""
    import boto3
    from botocore.stub import Stubber

    credentials = {"aws_access_key_id": "dummy", "aws_secret_access_key": "dummy"}
    s3 = boto3.client("s3", region_name="us-east-1", endpoint_url="http://127.0.0.1:9", **credentials)

    def fail() -> None:
        with Stubber(s3) as responses:
            responses.add_client_error("get_object", "NoSuchKey", http_status_code=404)
            s3.get_object(Bucket="labels", Key="7")

    return Library(fail, lambda: s3.exceptions.NoSuchKey, lambda error: error.response["Error"]["Code"])


def _django() -> Library:
    """The message of a validator is translated lazily, and has parameters."""
    from django.conf import settings
    from django.core.exceptions import ValidationError
    from django.core.validators import MinValueValidator

    settings.configure(USE_I18N=False)
    return Library(lambda: MinValueValidator(1)(0), lambda: ValidationError, lambda error: error.messages)


def _httpx() -> Library:
    import httpx

    client = httpx.Client(transport=httpx.MockTransport(lambda _: httpx.Response(404)))
    return Library(
        lambda: client.get("http://127.0.0.1:9/labels/7").raise_for_status(),
        lambda: httpx.HTTPStatusError,
        lambda error: [error.response.status_code, error.response.is_client_error],
    )


def _pydantic() -> Library:
    from pydantic import TypeAdapter, ValidationError

    amount = TypeAdapter(int)
    return Library(
        lambda: amount.validate_python("many"), lambda: ValidationError, lambda error: error.errors()[0]["type"]
    )


def _sqlite() -> Library:
    import sqlite3
    from contextlib import closing

    def fail() -> None:
        with closing(sqlite3.connect(":memory:")) as database:
            database.executescript("CREATE TABLE orders (id UNIQUE); INSERT INTO orders VALUES (7), (7)")

    return Library(fail, lambda: sqlite3.IntegrityError, lambda error: error.sqlite_errorname)


@cache
def load(name: str) -> Library:
    return {"boto3": _boto3, "django": _django, "httpx": _httpx, "pydantic": _pydantic, "sqlite": _sqlite}[name]()
