"""Starts `throttled_api_main.py` in a project that has the settings and the throttles of the page on Django."""

import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.django.guide_project import REST_FRAMEWORK, THROTTLES, create_project
from tests.harness.clients.line_program import LineProgram, line_program


@dataclass(frozen=True)
class ThrottledApi:
    program: LineProgram

    def get(
        self, path: str = "/", user: object = None, settings: Mapping[str, Any] | None = None, **meta: str
    ) -> dict[str, Any]:
        """The `status`, `retry_after` and `error` of a request. `user` is a primary key, and `meta` is WSGI's."""
        return self.program.send({"path": path, "user": user, "meta": meta, "settings": settings or {}})

    def statuses(self, count: int, path: str = "/", **request: Any) -> list[int]:
        return [self.get(path, **request)["status"] for _ in range(count)]


@contextmanager
def throttled_api(
    folder: Path, rates: Mapping[str, str | None], timeout_s: float, **variables: str
) -> Iterator[ThrottledApi]:
    folder.mkdir(exist_ok=True)
    create_project(folder, f"{REST_FRAMEWORK}REST_FRAMEWORK['DEFAULT_THROTTLE_RATES'] |= {rates!r}\n")
    timeout = f"import simpul.cache.fail_open\nsimpul.cache.fail_open.TIMEOUT_S = {timeout_s}\n"
    (folder / "shop/throttles.py").write_text(timeout + THROTTLES)
    (folder / "main.py").write_text(Path(__file__).with_name("throttled_api_main.py").read_text())
    command = [sys.executable, "main.py"]
    with line_program(command, folder, DJANGO_SETTINGS_MODULE="shop.settings", **variables) as program:
        yield ThrottledApi(program)
