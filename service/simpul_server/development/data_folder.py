"""The files in the data folder of `simpul up` that other commands read. This module also imports on Windows."""

URL_FILE = "redis-url"
NODE_FILE = "node-url"
PASSWORD_FILE = "redis-password"  # noqa: S105 - the name of a file
