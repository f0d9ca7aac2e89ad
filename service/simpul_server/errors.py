"""The base class of every API error. The subclasses are generated from lua/errors.toml: error_registry.py."""

import re
from collections.abc import Mapping
from typing import Any, ClassVar, Literal

from simpul.common.output.shell_command import quoted

Retry = Literal["no", "later", "same-id"]

SHOWN_CHARS_MAX = 640
"""Maximum length of a text from the client in an error. Names and receipts are shorter. Longer texts are cut."""
_COMMAND = re.compile(r"(`simpul [^`]*`)")


class SimpulError(Exception):
    """An outcome other than success, in the caller's terms.

    `fields` fill the detail template. They are also sent as fields of the problem document.
    """

    code: ClassVar[str]
    status: ClassVar[int]
    title: ClassVar[str]
    detail_template: ClassVar[str]
    action: ClassVar[str]
    retry: ClassVar[Retry]
    placeholders: Mapping[str, str] = {}
    """What the texts for people show in place of some fields."""
    remarks: tuple[str, ...] = ()
    """Sentences that follow the detail."""

    def __init__(self, **fields: Any) -> None:
        super().__init__()
        for name, value in fields.items():
            if isinstance(value, str) and len(value) > SHOWN_CHARS_MAX:
                fields[name] = f"{value[:SHOWN_CHARS_MAX]}... ({len(value)} characters)"
        self.fields = fields

    @property
    def detail(self) -> str:
        return " ".join((self.detail_template.format(**self._shown_fields), *self.remarks))

    @property
    def advice(self) -> str:
        """What to do now: the `action` in the registry, for this case."""
        return "".join(map(self._filled, _COMMAND.split(self.action)))

    @property
    def _shown_fields(self) -> dict[str, Any]:
        return {**self.fields, **self.placeholders}

    def _filled(self, template: str) -> str:
        if _COMMAND.fullmatch(template):
            return template.format(**{name: quoted(str(value)) for name, value in self._shown_fields.items()})
        return template.format(**self._shown_fields)

    @property
    def changed_nothing(self) -> bool:
        """Whether this error promises the client that nothing was changed."""
        return self.retry != "same-id"

    def __str__(self) -> str:
        return f"{self.code}: {self.detail} {self.advice}"
