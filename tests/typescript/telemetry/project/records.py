"""Appends to the file that the test reads."""

import json
import os
from pathlib import Path


def record(event, **fields):
    with Path(os.environ["RECORDS"]).open("a") as file:
        file.write(json.dumps({"event": event, **fields}) + "\n")
