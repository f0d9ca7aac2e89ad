"""Programs that a tool such as PyInstaller has packed with their interpreter."""

import sys


def is_frozen() -> bool:
    """Whether `sys.executable` is the program itself. Starting it like a Python would then run the program again."""
    return bool(getattr(sys, "frozen", False))
