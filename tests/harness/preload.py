"""Compiles the C libraries that tests preload into servers."""

import hashlib
import os
import subprocess
import tempfile
from pathlib import Path


def compiled_library(source: Path) -> Path:
    """Return the path of the shared library. It is compiled once for each version of its source."""
    digest = hashlib.sha256(source.read_bytes()).hexdigest()[:16]
    built = Path(tempfile.gettempdir()) / f"simpul-{source.stem}-{os.getuid()}-{digest}.so"
    if not built.exists():
        # Several processes may build at once, so the file is renamed only when it is complete.
        new = built.with_suffix(f".{os.getpid()}")
        command = ["cc", "-O2", "-shared", "-fPIC", "-o", str(new), str(source), "-ldl"]
        subprocess.run(command, check=True, capture_output=True, text=True)
        new.replace(built)
    return built
