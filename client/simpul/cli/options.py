"""Options that several commands share."""

from __future__ import annotations

import json
import math
import os
import sys
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, TypeVar

import click

from simpul.cli.output import echo
from simpul.common.arguments.spelling import misspelt_variables
from simpul.common.seconds import duration_s

if TYPE_CHECKING:
    from ssl import SSLContext

    from simpul import Simpul

Command = TypeVar("Command", bound=Callable[..., Any])
url_option = click.option(
    "--url",
    help="Addresses of nodes, separated by commas. Default: SIMPUL_URL, else the nodes of `simpul up` in this folder "
    "or above.",
)
json_option = click.option("--json", "as_json", is_flag=True, help="Print one JSON object per line, for programs.")


class Seconds(click.types.FloatParamType):
    """A time: a number of seconds, or one with units such as 500ms, 30s or 1h30m."""

    name = "seconds"

    def __init__(self, least: float = -math.inf, most: float = math.inf, *, may_be_endless: bool = False) -> None:
        self._may_be_endless = may_be_endless
        self.min, self.max = least, most

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> Any:
        try:
            seconds = duration_s(str(value))
            seconds = float(value) if seconds is None else seconds
            if not (0 <= seconds < math.inf or (seconds == math.inf and self._may_be_endless)):
                raise ValueError
        except ValueError:
            self.fail(f"{value!r} is not a time such as 30, 1.5, 500ms, 30s, 5m, 2h or 7d", param, ctx)
        if not self.min <= seconds <= self.max:
            bound = f"less than {self.min:g}" if seconds < self.min else f"more than {self.max:g}"
            self.fail(f"{value} is {bound} s", param, ctx)
        return seconds


class Unreadable(click.ClickException):
    """Input that is not text."""

    def show(self, file: Any = None) -> None:
        echo(f"simpul: {self.message}", err=True)


def require_input() -> None:
    """Raises Unreadable if the program was started without a standard input."""
    if sys.stdin is None:
        raise Unreadable("the standard input is closed")


class InputFile(click.File):
    """A file that is opened for reading bytes, or `-` for the standard input."""

    def __init__(self) -> None:
        super().__init__("rb")

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> Any:
        if value == "-":
            require_input()
        return super().convert(value, param, ctx)


def client(url: str | None) -> Simpul:
    """A client for the nodes that --url names, else SIMPUL_URL, else the cluster that runs in this folder or above,
    else port 8001.
    """
    from simpul import Simpul  # noqa: PLC0415 - takes longer than all the rest

    _check_arguments()
    # Other variables that end in KEY are a node's.
    for warning in misspelt_variables(name for name in os.environ if not name.startswith("SIMPUL_TLS_")):
        echo(f"simpul: {warning}", err=True)
    try:
        return Simpul(url, tls=_trust_in_nodes_ca())
    except ValueError as error:
        raise click.UsageError(str(error)) from error


def _trust_in_nodes_ca() -> SSLContext | None:
    """In the environment of a node, a context that also trusts the CA of the nodes, as the operator's commands do."""
    path = os.environ.get("SIMPUL_TLS_NODES_CA", "").strip()
    if not path:
        return None
    import ssl  # noqa: PLC0415 - slow to import

    context = ssl.create_default_context()
    try:
        context.load_verify_locations(os.path.expanduser(path))
    except OSError:
        return None  # the command may not need this CA. If it does, the error of its connection says so
    return context


def _check_arguments() -> None:
    """Python keeps the bytes of an argument that are not text as halves of surrogate pairs."""
    given = click.get_current_context().params
    try:
        # Those of a command that is run may be any bytes.
        json.dumps({**given, "command": None}, ensure_ascii=False, default=str).encode()
    except UnicodeEncodeError:
        raise Unreadable("an argument is not UTF-8: check the encoding of your terminal or script") from None
