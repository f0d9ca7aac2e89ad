"""Every fenced example of README and docs runs, against three real nodes, and prints what the page shows."""

import json
import re
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import pytest
import yaml

from simpul_server.settings.risks import ALL_RISKS
from simpul_server.store.lua_build import bundle
from tests.docs.example_environment import OWN_CLUSTER_PAGE, example_environment
from tests.docs.shell import COMMAND_S, INTERRUPT, Shell, fill, matches, run_until_interrupted
from tests.harness.manual_pages import Block, Page, all_pages, steps
from tests.harness.nodes.edited_releases import upgrade
from tests.harness.support import ROOT, NodeProcess, RedisServer, cluster, free_port, redis_server
from tests.typescript import package

PAGES = [one for one in all_pages() if one.blocks]
RELEASE_PAGES = (
    "docs/operate/move-topic.md",
    "docs/operate/upgrade.md",
    "docs/reference/command-line.md",
    "docs/reference/durable-jobs.md",
    "docs/reference/saga-waits.md",
)
"""The pages outside the guides whose examples take too long for CI."""
KEPT = (":fence", ":tokens", ":versions", ":cluster", ":duty")


@dataclass(frozen=True, slots=True)
class Stage:
    """Where examples run: the addresses of the docs mean the test's own servers."""

    server: RedisServer
    ports: Mapping[str, str]
    folder: Path
    env: Mapping[str, str]
    last_node: NodeProcess

    @contextmanager
    def upgraded(self, page: Page) -> Iterator[None]:
        """One node is of the next release while a page is read that says to install it."""
        if "new/bin/simpul" not in page.text:
            yield
            return
        upgrade(self.last_node, self.folder / "newer")
        try:
            yield
        finally:
            upgrade(self.last_node, ROOT)

    def to_test(self, text: str) -> str:
        return _swap(text, self.ports)

    def to_docs(self, text: str) -> str:
        return _swap(text, {real: shown for shown, real in self.ports.items()})

    def until_interrupted(self, command: str, has_printed: Callable[[str], bool]) -> str:
        def is_enough(text: str) -> bool:
            return has_printed(self.to_docs(text.strip("\n")))

        return self.to_docs(run_until_interrupted(self.to_test(command), self.folder, self.env, is_enough))

    def sweep(self) -> None:
        """Take away what an earlier page left, but not what the cluster keeps: its loss would raise the generation."""
        client = self.server.client()
        for key in client.scan_iter("simpul:*", count=1000):
            if not key.decode().endswith(KEPT):
                client.unlink(key)
        client.close()


def _swap(text: str, names: Mapping[str, str]) -> str:
    return re.sub(rf"(?<![\w.])({'|'.join(names)})(?!\w)", lambda found: names[found[0]], text)


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stage]:
    for program in ("bash", "curl"):
        if shutil.which(program) is None:
            pytest.skip(f"no {program} on this machine, so no example was run")
    folder = tmp_path_factory.mktemp("docs")
    env = example_environment(folder)
    env["SIMPUL_ACCEPT_RISKS"] = ALL_RISKS  # unlike the Redis of `simpul up`, this one has no append-only file
    with redis_server(folder / "redis") as server, cluster(folder, server.url) as nodes:
        ports = {str(8000 + number): str(node.port) for number, node in enumerate(nodes, 1)}
        ports |= {port: str(free_port()) for port in ("8004", "8005", "8006")} | {"6379": str(server.port)}
        (folder / ".simpul").mkdir()
        (folder / ".simpul" / "redis-url").write_text(server.url)
        (folder / ".simpul" / "node-url").write_text(nodes[0].url)
        env["SIMPUL_URL"] = ",".join(node.url for node in nodes)
        yield Stage(server, ports, folder, env, nodes[-1])


def _marks_of(page: Page) -> list[pytest.MarkDecorator]:
    if page.name == "README.md":
        return []
    return [pytest.mark.release if page.name in RELEASE_PAGES else pytest.mark.slow]


@pytest.mark.parametrize(
    "page",
    [pytest.param(page, id=page.name, marks=_marks_of(page)) for page in PAGES if page.name != OWN_CLUSTER_PAGE],
)
def test_the_examples_of_a_page_do_what_it_shows(page: Page, stage: Stage) -> None:
    if _lacks_redis_cli(page):
        pytest.skip("no redis-cli on this machine (see tests/README.md)")
    stage.sweep()
    shell = Shell(stage.folder, stage.env)
    known: dict[str, str] = {}
    before: str = ""
    try:
        with stage.upgraded(page):
            for block in page.blocks:
                if block.language and not block.reason:
                    before = _RUN[block.language](block, stage, shell, known, before)
    finally:
        shell.close()


def _lacks_redis_cli(page: Page) -> bool:
    """A page is skipped as a whole: its later examples need what the earlier ones did."""
    commands = "".join(block.text for block in page.blocks if block.language in ("console", "sh") and not block.reason)
    return ("redis-cli" in commands or "evalsha" in commands) and shutil.which("redis-cli") is None


def _console(block: Block, stage: Stage, shell: Shell, known: dict[str, str], _: str) -> str:
    for step in steps(block):
        command = fill(step.command, known)
        before, interrupt, after = step.shown.partition(f"\n{INTERRUPT}")
        if interrupt:
            printed = stage.until_interrupted(command, partial(_starts_with, before, known))
            assert matches(before + after, printed, known), f"{block}: $ {command}\nprinted, with Ctrl-C:\n{printed}"
            continue
        printed, exit_code = shell.run(stage.to_test(command))
        text = stage.to_docs(printed)
        assert matches(step.shown, text, known), (
            f"{block}: $ {command}\n--- the page shows\n{step.shown}\n--- it printed\n{text}\n---"
        )
        assert exit_code == 0 or step.shown, f"{block}: $ {command}\nends with exit code {exit_code}"
    return ""


def _starts_with(shown: str, known: Mapping[str, str], printed: str) -> bool:
    return matches(f"{shown}\n...", printed, dict(known))


def _sh(block: Block, stage: Stage, shell: Shell, known: dict[str, str], _: str) -> str:
    script = f'( set -e; curl() {{ command curl --fail-with-body "$@"; }}\n{stage.to_test(fill(block.text, known))} )'
    printed, exit_code = shell.run(script)
    assert exit_code == 0, f"{block} ends with exit code {exit_code} and printed:\n{printed}"
    return stage.to_docs(printed)


def _python(block: Block, stage: Stage, _shell: Shell, _known: dict[str, str], _: str) -> str:
    """As a reader runs it: a file of its own, warnings as errors. One with a name is run by a later command."""
    program = stage.folder / (block.file or "example.py")
    program.write_text(stage.to_test(block.text))
    return "" if block.file else _printed_by([sys.executable, "-W", "error", "-I", str(program)], block, stage)


def _typescript(block: Block, stage: Stage, _shell: Shell, _known: dict[str, str], _: str) -> str:
    """With the package from `npm pack`, after `tsc --strict`. The compiler is slow, so it gets all pages at once."""

    def file_of(one: Block) -> Path:
        return stage.folder / (one.file or f"{one.page.path.parent.name}-{one.page.path.stem}-{one.line}.ts")

    if not file_of(block).exists():
        package.install(stage.folder)
        (stage.folder / "node_modules/zod").symlink_to(package.SOURCES / "node_modules/zod")
        blocks = [one for page in PAGES for one in page.blocks if one.language == "ts" and not one.reason]
        for one in blocks:
            file_of(one).write_text(stage.to_test(one.text))
        package.compile_strictly(stage.folder, *(file_of(one).name for one in blocks))
    return "" if block.file else _printed_by(["node", str(file_of(block).with_suffix(".js"))], block, stage)


def _printed_by(command: list[str], block: Block, stage: Stage) -> str:
    done = subprocess.run(
        command, cwd=stage.folder, env=dict(stage.env), capture_output=True, text=True, timeout=COMMAND_S, check=False
    )
    assert done.returncode == 0, f"{block} failed:\n{done.stderr}"
    return stage.to_docs(done.stdout.strip("\n"))


def _output(block: Block, _stage: Stage, _shell: Shell, known: dict[str, str], before: str) -> str:
    """What the block before this one printed."""
    shown = block.text.strip("\n")
    assert matches(shown, before, known), f"{block}\n--- the page shows\n{shown}\n--- it printed\n{before}\n---"
    return ""


def _json(block: Block, _stage: Stage, _shell: Shell, _known: dict[str, str], _: str) -> str:
    json.loads(block.text)
    return ""


def _yaml(block: Block, _stage: Stage, _shell: Shell, _known: dict[str, str], _: str) -> str:
    yaml.safe_load(block.text)
    return ""


def _lua(block: Block, stage: Stage, _shell: Shell, _known: dict[str, str], _: str) -> str:
    """Lua is quoted from the sources, unless it is a whole script with a new name, which the build must accept."""
    header = re.match(r"--- (\w+)\.(\w+): ", block.text)
    if header is None or f"{header[1]}.{header[2]}" in bundle.shipped().scripts:
        quoted = any(block.text in path.read_text(encoding="utf-8") for path in (ROOT / "lua").rglob("*.lua"))
        assert quoted, f"{block} is not a part of any file in lua/"
        return ""
    root = stage.folder / "lua"
    shutil.rmtree(root, ignore_errors=True)
    shutil.copytree(ROOT / "lua" / "lib", root / "lib")
    for name in ("layout.toml", "keys.toml"):
        shutil.copy(ROOT / "lua" / name, root)
    path = root / header[1] / f"{header[2]}.lua"
    path.parent.mkdir()
    path.write_text(block.text)
    bundle.build(root)
    return ""


def _shown_only(_block: Block, _stage: Stage, _shell: Shell, _known: dict[str, str], _: str) -> str:
    return ""


_Runner = Callable[[Block, Stage, Shell, dict[str, str], str], str]
_RUN: Mapping[str, _Runner] = {
    "console": _console,
    "sh": _sh,
    "python": _python,
    "output": _output,
    "json": _json,
    "yaml": _yaml,
    "lua": _lua,
    "text": _shown_only,
    "ts": _typescript,
    "java": _shown_only,
}


def test_every_block_says_what_it_is_and_every_one_that_is_not_run_says_why(capsys: pytest.CaptureFixture[str]) -> None:
    blocks = [block for one in PAGES for block in one.blocks]
    for block in blocks:
        assert block.language in ("", *_RUN), f"{block}: '{block.language}' is none of {', '.join(_RUN)}"
    not_run = [f"{block}: {block.reason}" for block in blocks if block.reason]
    not_run += [f"{block}: it does not say what it is" for block in blocks if not block.language]
    not_run += [f"{one.name}: no redis-cli on this machine" for one in PAGES if _lacks_redis_cli(one)]
    commands = sum(len(steps(block)) for block in blocks if block.language == "console" and not block.reason)
    with capsys.disabled():
        print(f"\n{len(blocks)} examples, {commands} commands with their output; not run:")
        print("".join(f"    {line}\n" for line in not_run), end="")


def test_file_names_are_in_the_first_line_of_an_example_and_not_in_its_fence() -> None:
    for block in (block for page in PAGES for block in page.blocks):
        assert block.reason or not block.hidden, f"{block}: move '{block.hidden}' into a comment on the first line"


def test_an_example_imports_only_files_that_its_page_has_shown() -> None:
    files = {Path(block.file).stem for page in PAGES for block in page.blocks if block.file}
    for page in PAGES:
        # The README of the tests imports their package, which has the same name as a file of the Django guide.
        shown: set[str] = {"tests"} if page.name == "tests/README.md" else set()
        for block in page.blocks:
            imported = set(re.findall(r"\b(?:from|import) (?:\"\./)?([\w-]+)", block.text))
            if block.language in ("python", "ts"):
                assert imported & files <= shown, f"{block} imports {imported & files - shown}"
            shown.update(Path(block.file).with_suffix("").parts if block.file else ())
