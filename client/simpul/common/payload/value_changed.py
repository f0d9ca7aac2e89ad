"""The error for a stored value that its reader's type would change."""


class ValueChanged(ValueError):
    """A stored value would be read as another one. Its JSON is unchanged, so corrected code can still read it."""
