"""Tools for developing Simpul. They are not installed with it."""
