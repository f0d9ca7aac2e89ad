"""The parts of docs/reference/api.md that follow from the catalog: the table of endpoints, each operation's errors, and
a first section for a new endpoint. People write the rest of a section."""

import re

from simpul_server.api.operation import Operation
from simpul_server.api.read import Read
from simpul_server.catalog import OPERATIONS, READS
from tools.generate.page_parts import table

PAGE = "docs/reference/api.md"
_ENDPOINTS: dict[str, Operation | Read] = {
    **{f"POST {operation.path}": operation for operation in OPERATIONS},
    **{f"GET {read.path}": read for read in READS},
}
_SECTION = re.compile(r"^### (?P<heading>(?:GET|POST) /[^\n]*)\n.*?(?=^#{2,3} )", re.MULTILINE | re.DOTALL)
_ERRORS_LABEL = "Errors of its own: "
_ERROR_LINK = r"\[\w+\]\(errors\.md#\w+\)"
_ERROR_LIST = re.compile(rf"(?<={_ERRORS_LABEL})(?:none|{_ERROR_LINK}(?:, {_ERROR_LINK})*)")


def with_sections(text: str) -> str:
    """The page with a section for every endpoint, and with the current errors in each section."""
    described = _headings(text)
    if removed := sorted(described.keys() - _ENDPOINTS.keys()):
        raise SystemExit(f"{PAGE} describes endpoints that do not exist: {removed}. Remove their sections.")
    for name in _ENDPOINTS:
        if name not in described:
            text = _with_new_section(text, name)
    return _SECTION.sub(_with_errors, text)


def endpoint_table(text: str) -> str:
    """A row for each endpoint with the first sentence of its summary, in the order of the page's sections."""
    rows = []
    for name, heading in _headings(text).items():
        anchor = re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-")
        first_sentence = re.split(r"(?<=\.) ", _ENDPOINTS[name].summary)[0]
        rows.append((f"[`{name}`](#{anchor})", first_sentence))
    return table(("endpoint", "does"), rows)


def _headings(text: str) -> dict[str, str]:
    """The heading of each endpoint on the page. Several may share one, as in `GET /health, /livez`."""
    headings = {}
    for section in _SECTION.finditer(text):
        method, _, paths = section["heading"].partition(" ")
        for path in paths.split(", "):
            headings[f"{method} {path}"] = section["heading"]
    return headings


def _with_new_section(text: str, name: str) -> str:
    """Inserts the section after the last one of its group, such as `POST /cache`."""
    endpoint = _ENDPOINTS[name]
    paragraphs = [f"### {name}"]
    if isinstance(endpoint, Operation):
        # The empty line after each comment makes room for its table.
        paragraphs += [f"<!-- fields of {kind.__name__} -->\n" for kind in endpoint.requests]
        paragraphs.append(f"{_ERRORS_LABEL}none.")
    paragraphs.append(endpoint.summary)
    group = name.rpartition("/")[0] + "/"
    sections = list(_SECTION.finditer(text))
    of_group = [section for section in sections if section["heading"].startswith(group)]
    position = (of_group or sections)[-1].end()
    return text[:position] + "\n\n".join(paragraphs) + "\n\n" + text[position:]


def _with_errors(section: re.Match[str]) -> str:
    """The section with a new list of errors. A remark that follows the list stays."""
    operation = _ENDPOINTS.get(section["heading"])
    if not isinstance(operation, Operation):
        return section[0]
    links = ", ".join(f"[{error.code}](errors.md#{error.code})" for error in operation.errors)
    text, replaced = _ERROR_LIST.subn(links or "none", section[0], count=1)
    if not replaced:
        raise SystemExit(f"{PAGE} lists no errors for {operation.path}. Add `{_ERRORS_LABEL}none.` to its section.")
    return text
