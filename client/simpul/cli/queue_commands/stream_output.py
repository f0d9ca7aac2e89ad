"""Prints the items of a job's stream. Printed text cannot be cleared, so a note says when it is void."""

import click

from simpul.cli.output import compact, echo, echo_text
from simpul.tasks.stream import StreamItem


class StreamPrinter:
    def __init__(self, *, as_json: bool) -> None:
        self._as_json = as_json
        self._with_values: set[str | None] = set()
        self._step: str | None = None
        self._is_in_line = False

    def show(self, item: StreamItem) -> None:
        if self._as_json:
            echo(compact(item._asdict()))
        elif item.kind == "value":
            self._show_value(item)
        elif item.kind == "gap":
            self._note("a gap: some output is missing here")
        elif item.step in self._with_values:
            self._with_values.remove(item.step)
            place = "outside of steps" if item.step is None else f"of step {compact(item.step)}"
            self._note(f"the output {place} so far is void")

    def end_line(self) -> None:
        if self._is_in_line:
            click.echo()
            self._is_in_line = False

    def _show_value(self, item: StreamItem) -> None:
        is_text = isinstance(item.value, str)
        if item.step != self._step or not is_text:
            self.end_line()
        self._step = item.step
        self._with_values.add(item.step)
        if text := item.value if is_text else compact(item.value) + "\n":
            echo_text(text, nl=False)
            self._is_in_line = not text.endswith("\n")

    def _note(self, text: str) -> None:
        self.end_line()
        echo(f"simpul: {text}", err=True)
