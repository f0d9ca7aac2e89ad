"""Runs Django's own tests of cache backends and of sessions in a cache on a cluster: `make django-test`.

They are fetched from the package index, in the release that is installed.
"""

import os
import subprocess
import sys
import tarfile
import tempfile
from importlib.metadata import version
from pathlib import Path

from tests.harness.support import ROOT, cluster, redis_server


def fetched() -> Path:
    """The folder with the tests, without its copy of Django."""
    name = f"django-{version('django')}"
    folder = ROOT / "build" / "django-tests"
    if not (folder / name).exists():
        pip = [sys.executable, "-m", "pip", "download", "-qq", "--no-deps", "--no-binary", "django", "-d", folder]
        subprocess.run([*pip, name.replace("-", "==")], check=True)
        with tarfile.open(folder / f"{name}.tar.gz") as sdist:
            wanted = (f"{name}/tests/cache/", f"{name}/tests/sessions_tests/")
            sdist.extractall(folder, [one for one in sdist if one.name.startswith(wanted)], filter="data")
    return folder / name / "tests"


def main() -> int:
    path = os.pathsep.join(map(str, (fetched(), ROOT)))
    with (
        tempfile.TemporaryDirectory() as folder,
        redis_server(Path(folder, "redis")) as store,
        cluster(Path(folder), store.url) as nodes,
    ):
        urls = ",".join(node.url for node in nodes)
        env = {**os.environ, "PYTHONPATH": path, "SIMPUL_URL": urls, "SIMPUL_ONLY_WITH_FIXTURE": "0"}
        test = ["test", "tests.django.their_tests", "--settings", "tests.django.their_settings", *sys.argv[1:]]
        return subprocess.run([sys.executable, "-m", "django", *test], cwd=folder, env=env, check=False).returncode


sys.exit(main())
