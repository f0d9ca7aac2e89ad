"""Operator commands of `simpul`. The program belongs to the client, which discovers them through entry points."""

from simpul.cli.main import cli, main

__all__ = ["cli", "main"]
