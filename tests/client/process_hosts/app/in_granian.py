"""Granian's command imports the application only in its workers. A program that embeds it imports first."""

import sys

import probe  # noqa: F401
from granian import Granian

if __name__ == "__main__":
    Granian("probe:application", port=int(sys.argv[1]), interface="wsgi", workers=2, blocking_threads=4).serve()
