"""The console: a web page that can show and do everything that the API can. Every node serves its files.

The files in `static` are served without a build. Everybody can load the page, but its requests need the user's key like
all others. All URLs are relative, because a proxy may serve the node under a path: `{root}` in HTML is filled in.

The documentation is served too, as text or as a web page, because an operator may have no other access to it in an
emergency. The viewer in `static/manual` renders and searches the pages in the browser.

Files are read and compressed at their first request, in a thread, because a search requests all pages at once.
"""

import asyncio
import gzip
import re
from functools import cache
from importlib.resources import files
from pathlib import Path

from starlette.requests import Request
from starlette.responses import RedirectResponse, Response
from starlette.routing import Route

_TYPES = {
    "html": "text/html; charset=utf-8",
    "js": "text/javascript; charset=utf-8",
    "css": "text/css; charset=utf-8",
    "svg": "image/svg+xml; charset=utf-8",
    "png": "image/png",
    "go": "text/plain; charset=utf-8",
    "yaml": "text/plain; charset=utf-8",
    "txt": "text/plain; charset=utf-8",
    "md": "text/markdown; charset=utf-8",
}
_HEADERS = {
    # The page may run only scripts from this node, and send requests only to this node.
    "content-security-policy": "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    "x-content-type-options": "nosniff",
    "referrer-policy": "no-referrer",
    "cache-control": "no-cache",
    "vary": "accept, accept-encoding",
}
_COMMENT_LINES = re.compile(rb"^ *(//[^\n]*|/\*((?!\*/).)*\*/)$", re.MULTILINE | re.DOTALL)


@cache
def load_files() -> dict[str, tuple[bytes, bytes]]:
    """The files by name, each in its plain and its compressed form."""
    root = files(__name__) / "static"
    found = {file.name: file.read_bytes() for file in root.iterdir() if file.is_file()}
    for folder in ("manual", "vendor"):
        found |= {f"{folder}/{file.name}": file.read_bytes() for file in (root / folder).iterdir()}
    own_code = [name for name in found if name.endswith((".js", ".css")) and not name.startswith("vendor/")]
    found |= {name: _stripped(found[name]) for name in own_code}
    return {name: (data, gzip.compress(data, mtime=0)) for name, data in found.items()}


def _stripped(code: bytes) -> bytes:
    """Removes whole-line comments and indentation, which no browser needs. Line numbers stay the same."""
    code = _COMMENT_LINES.sub(lambda comment: b"\n" * comment[0].count(b"\n"), code)
    has_templates = b"html`" in code  # their indentation is part of a string
    return code if has_templates else re.sub(rb"(?m)^ +", b"", code)


@cache
def documents() -> dict[str, Path]:
    """The pages and pictures of the documentation by name. They are inside the package if it was installed from a
    wheel, and next to it in a checkout.
    """
    package = Path(__file__).resolve().parent.parent
    installed = package / "_docs"
    root = installed if installed.is_dir() else package.parents[1] / "docs"
    found = {path.relative_to(root).as_posix(): path for path in root.rglob("*.*") if path.suffix[1:] in _TYPES}
    return found | {path.name: path for path in root.parent.glob("CHANGELOG.md")}


@cache
def _document(name: str) -> tuple[bytes, bytes]:
    """The original and the compressed form."""
    data = documents()[name].read_bytes()
    return data, gzip.compress(data, mtime=0)


async def _send(request: Request) -> Response:
    name = request.path_params.get("name", "index.html")
    static_files = await asyncio.to_thread(load_files)
    return _response(request, name, static_files.get(name))


async def _send_document(request: Request) -> Response:
    return await asyncio.to_thread(_document_response, request)


def _document_response(request: Request) -> Response:
    """A page of the documentation: as HTML to a browser, as the original text to others."""
    name = request.path_params.get("name")
    if not name:
        return RedirectResponse(f"{_relative_root(request)}docs/index.md", 302, _HEADERS)
    is_page = name.endswith(".md") or name not in documents()
    if is_page and "text/html" in request.headers.get("accept", ""):
        return _response(request, "docs.html", load_files()["docs.html"])
    return _response(request, name, _document(name) if name in documents() else None)


def _relative_root(request: Request) -> str:
    depth: int = request.scope["path"].count("/") - 1
    return "../" * depth or "./"


def _response(request: Request, name: str, found: tuple[bytes, bytes] | None) -> Response:
    if found is None:
        return Response(status_code=404)
    headers = {**_HEADERS, "content-type": _TYPES[name.rpartition(".")[2]]}
    if name.endswith(".html"):
        return Response(found[0].replace(b"{root}", _relative_root(request).encode()), headers=headers)
    if "gzip" in request.headers.get("accept-encoding", ""):
        return Response(found[1], headers={**headers, "content-encoding": "gzip"})
    return Response(found[0], headers=headers)


ROUTES = [
    Route("/", _send),
    Route("/console/{name:path}", _send),
    Route("/docs", _send_document),
    Route("/docs/{name:path}", _send_document),
]
