"""The backend for Django's tasks on the shared cluster. tests/docs/test_django.py tests it in a whole project."""

import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

from tests.harness.support import DEADLINE_S, START_MOST_S

PROGRAM = f"""
import sys
import django
from django.conf import settings
from simpul.testing import SimpulFixture

url, prefix = sys.argv[1:]
backend = {{"BACKEND": "simpul.django.tasks.SimpulBackend", "LOCATION": url}}
settings.configure(TASKS={{"default": {{**backend, "OPTIONS": {{"prefix": prefix, "timeout": {DEADLINE_S}}}}}}})
django.setup()
from shop import divide

good, bad = divide.enqueue(6, by=2), divide.enqueue(1, by=0)
print(divide.get_result(good.id).status)
with SimpulFixture(url, timeout={DEADLINE_S}) as simpul:
    simpul.drain(retry=True)
for result in (good, bad):
    result.refresh()
print(good.status, good.return_value, bad.status, bad.errors[0].exception_class.__name__)
"""


def test_a_task_is_enqueued_and_has_its_result_or_its_error(
    urls: list[str], name: Callable[[], str], tmp_path: Path
) -> None:
    """Django keeps its backends for the life of a process, so the program has a process of its own."""
    (tmp_path / "shop.py").write_text("from django_tasks import task\n@task\ndef divide(x, by): return x // by\n")
    command = [sys.executable, "-c", PROGRAM, urls[0], name()]
    output = subprocess.check_output(command, cwd=tmp_path, text=True, timeout=START_MOST_S)
    assert output.split() == ["READY", "SUCCESSFUL", "3", "FAILED", "ZeroDivisionError"]
