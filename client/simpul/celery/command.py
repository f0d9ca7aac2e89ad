"""`celery simpul`. Celery loads this entry point at every start, which registers `simpul://` for all its commands."""

from __future__ import annotations

from typing import Any

import click


@click.command("simpul")
@click.pass_context
def show_cluster(context: click.Context, /, **_preload_options: Any) -> None:
    """Show the Simpul nodes and the prefix that the broker URL names."""
    with context.obj.app.connection_for_write() as connection:
        if connection.transport.driver_type != "simpul":
            raise click.ClickException(f"The broker is {connection.as_uri()}. Set it to a simpul:// URL.")
        address = connection.transport.address
    click.echo(f"nodes: {', '.join(address.nodes) or 'those of SIMPUL_URL'}\nprefix: {address.prefix}")
