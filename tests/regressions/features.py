"""The one way in which a regression test allows for a missing feature: it names the release that added the feature.

A test must not probe for a feature, as with `except ImportError`. It would pass on a checkout that has lost it.
"""

import os

import pytest

from tests.harness.nodes.releases import COMMITS

AGAINST_RELEASE = os.environ.get("AGAINST_RELEASE", "")
"""The version on which the programs run, or empty for this checkout."""


def has_features_of(version: str) -> bool:
    """Whether the programs run on this checkout, or on that version or a later one. It need not be released yet."""
    return AGAINST_RELEASE not in COMMITS or _numbers(AGAINST_RELEASE) >= _numbers(version)


def since(version: str, feature: str) -> pytest.MarkDecorator:
    """Skips a test on the releases before `version`."""
    return pytest.mark.skipif(not has_features_of(version), reason=f"releases before {version} lack {feature}")


def _numbers(version: str) -> list[int]:
    return [int(part) for part in version.split(".")]
