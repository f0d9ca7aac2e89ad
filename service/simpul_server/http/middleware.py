"""Loads the Starlette middleware that SIMPUL_MIDDLEWARE names."""

import logging
import pkgutil
import sys
from pathlib import Path

from starlette.middleware import Middleware

from simpul_server.settings.config import ConfigError

log = logging.getLogger("simpul.http")


def load_middleware(reference: str) -> list[Middleware]:
    """Imports the list at `module:name`. An empty reference means no middleware. Raises ConfigError."""
    if not reference:
        return []
    setting = f"SIMPUL_MIDDLEWARE={reference!r}"
    module, _, name = reference.partition(":")
    if not all(part.isidentifier() for part in f"{module}.{name}".split(".")):
        raise ConfigError(f"{setting} is not valid: write module:name, as in middleware:MIDDLEWARE")
    if (folder := str(Path.cwd())) not in sys.path:
        sys.path.append(folder)
    try:
        found = pkgutil.resolve_name(reference)
    except Exception as error:
        if not isinstance(error, ModuleNotFoundError):
            log.exception("cannot load %s", reference)
        raise ConfigError(
            f"{setting} cannot be loaded ({type(error).__name__}: {error}): name a list in a module that is "
            f"installed, on PYTHONPATH or in {folder}"
        ) from error
    if not isinstance(found, list | tuple) or not all(isinstance(item, Middleware) for item in found):
        raise ConfigError(
            f"{setting} is not a list of starlette.middleware.Middleware: write {name} = [Middleware(YourClass)]"
        )
    return list(found)
