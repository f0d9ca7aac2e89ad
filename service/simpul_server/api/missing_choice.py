"""The refusal of a request that needs one of several fields."""

from simpul_server.error_registry import FieldMissing


class ChoiceMissing(FieldMissing):
    """Like `field_missing`, but its detail names all alternatives. `field` is the first of them."""

    def __init__(self, *choices: str, hint: str = "") -> None:
        super().__init__(field=choices[0])
        self._detail = f"{', '.join(choices[:-1])} or {choices[-1]} is required. {hint}".strip()

    @property
    def detail(self) -> str:
        return self._detail
