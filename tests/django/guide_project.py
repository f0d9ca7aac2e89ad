"""A project that `startproject` has made and that follows the page on Django, with the app `probe` beside it."""

import os
import subprocess
import sys
from pathlib import Path

import django

from tests.harness.manual_pages import page
from tests.harness.support import ROOT

SETTINGS, ENVIRON, CACHE, CACHALOT, THROTTLES, REST_FRAMEWORK, TASKS, VIEWS, WORKER, ASYNC_TASK, RESULT, TESTS = (
    block.text for block in page("docs/guide/django.md").blocks
)


def create_project(folder: Path, more_settings: str = "") -> Path:
    subprocess.run([sys.executable, "-m", "django", "startproject", "shop", folder], check=True)
    with (folder / "shop/settings.py").open("a") as settings:
        settings.write("import os\n" + SETTINGS.replace(SETTINGS.splitlines()[0], 'NODES = os.environ["SIMPUL_URL"]'))
        settings.write(more_settings)
    tasks = TASKS if django.VERSION >= (6,) else TASKS.replace("django.tasks", "django_tasks")
    for name, text in {"tasks": tasks, "views": VIEWS, "tests": TESTS}.items():
        (folder / f"shop/{name}.py").write_text(text)
    return folder


def environment(**variables: str) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("SIMPUL_")}
    return {**inherited, "PYTHONPATH": str(ROOT / "tests/django/project"), **variables}


def run(folder: Path, *command: str, **variables: str) -> str:
    """The output of a command, which must succeed."""
    done = subprocess.run(
        command, cwd=folder, env=environment(**variables), capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


def manage(project: Path, *words: str, **variables: str) -> str:
    return run(project, sys.executable, "manage.py", *words, **variables)
