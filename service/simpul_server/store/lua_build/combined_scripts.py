"""Keeps combined calls from bypassing a rule that an operator has added to `lock.acquire`.

The combined script does the work of that one as it is shipped. If the file differs, the script set has no combined
script for locks, so nodes do not offer to combine them.
"""

import hashlib
from pathlib import Path

SCRIPTS = ("lock.acquire_combined",)
ORIGINALS = ("lock/acquire.lua",)
ORIGINALS_DIGEST = "22be26db2276"
"""After a change to an original, check whether its combined script needs the same change. Then update this."""


def digest_of_originals(root: Path) -> str:
    text = "".join((root / path).read_text(encoding="utf-8") for path in ORIGINALS if (root / path).exists())
    return hashlib.sha256(text.encode()).hexdigest()[:12]


def outdated(root: Path) -> tuple[str, ...]:
    """The names of the scripts that must not run beside these sources."""
    return () if digest_of_originals(root) == ORIGINALS_DIGEST else SCRIPTS
