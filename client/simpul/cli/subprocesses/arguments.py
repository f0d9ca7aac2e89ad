"""Separates the options of `simpul` from the arguments of the command that it runs."""

from __future__ import annotations

import click


class RunsCommand(click.Command):
    """A click command whose options end where COMMAND begins. All later arguments belong to COMMAND, even without a
    --. Its arguments must be called `name` and `command`.
    """

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        ctx.allow_interspersed_args = False
        options, words = self._split(ctx, args)
        if len(words) > 1:
            more, command = self._split(ctx, words[1:])
            args = [*options, *more, "--", words[0], *command]
        return super().parse_args(ctx, args)

    def _split(self, ctx: click.Context, args: list[str]) -> tuple[list[str], list[str]]:
        """Splits the arguments into the leading options and the rest."""
        found, _, _ = self.make_parser(ctx).parse_args(list(args))
        name, others = found.get("name"), found.get("command")
        words = [name, *(others if isinstance(others, tuple) else ())] if isinstance(name, str) else []
        options = args[: len(args) - len(words)]
        return options[:-1] if options[-1:] == ["--"] else options, words
