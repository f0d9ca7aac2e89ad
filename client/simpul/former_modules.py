"""The names that modules had in earlier releases. Pickles name the module of each class, so these names stay."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec
from types import ModuleType

_MOVED = {
    "simpul.batching": "simpul.queue.publishing",
    "simpul.cache_calls": "simpul.cache.cache_calls",
    "simpul.message": "simpul.queue.failure",
    "simpul.queue.batching": "simpul.queue.publishing",
    "simpul.schedules": "simpul.queue.schedules",
    "simpul.topic_admin": "simpul.queue.topic_admin",
    "simpul.topic_settings": "simpul.queue.topic_settings",
    "simpul.topic_status": "simpul.queue.topic_status",
}
"""The modules that define public classes."""


class FormerModules:
    """A finder and loader for `sys.meta_path`. It imports a module by its former name."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        return ModuleSpec(name, self) if name in _MOVED else None  # type: ignore[arg-type] # the ABC is slow to import

    def create_module(self, spec: ModuleSpec) -> None:
        """Python makes an empty module."""

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(_MOVED[module.__name__])
