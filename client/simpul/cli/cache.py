"""`simpul cache`: read and change values of the cache from a shell."""

from __future__ import annotations

import sys

import click
import msgspec

from simpul.cli.data_input import single_value
from simpul.cli.main import Commands
from simpul.cli.options import Seconds, client, json_option, url_option
from simpul.cli.output import echo, echo_data


@click.group(cls=Commands, prefix="cache.")
def cache() -> None:
    """Read, store and remove values of the cache."""


@cache.command()
@click.argument("key")
@url_option
@json_option
def get(key: str, url: str | None, as_json: bool) -> None:
    """Print the latest value of KEY. The exit code is 1 if there is none.

    \b
    Example:
      simpul cache get user:7
    """
    found = client(url).entry(key, type=msgspec.Raw)
    if found is None:
        echo(f"simpul: {key} has no value", err=True)
        sys.exit(1)
    echo_data({"value": found.value, "version": found.version} if as_json else found.value)


@cache.command()
@click.argument("key")
@click.argument("value", required=False)
@click.option("--ttl", type=Seconds(), help="Lifetime in seconds. Without it, the value stays until it is removed.")
@click.option(
    "--tag",
    "tags",
    multiple=True,
    help="Tag of the value. `invalidate --tag` removes all values with a tag. Can be given several times.",
)
@url_option
def put(key: str, value: str | None, ttl: float | None, tags: tuple[str, ...], url: str | None) -> None:
    """Store VALUE, or the standard input, under KEY. Text that is not JSON is stored as a string.

    \b
    Example:
      simpul cache put user:7 '{"name":"Ada"}' --ttl 60
    """
    client(url).put(key, single_value(value), ttl=ttl, tags=tags)


@cache.command()
@click.argument("keys", nargs=-1)
@click.option("--tag", help="Remove all values with this tag.")
@click.option("--prefix", help="Remove all values whose keys begin with this.")
@url_option
def invalidate(keys: tuple[str, ...], tag: str | None, prefix: str | None, url: str | None) -> None:
    """Remove values, and print how many were removed.

    \b
    Example:
      simpul cache invalidate --prefix user:7:
    """
    if sum((bool(keys), tag is not None, prefix is not None)) != 1:
        raise click.UsageError("name keys, or --tag, or --prefix")
    echo(client(url).invalidate(*keys, tag=tag, prefix=prefix))
