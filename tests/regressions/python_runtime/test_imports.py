"""A program's annotations and `except` clauses keep working with the imports of an earlier release.

Many types of results and arguments are not in `simpul` itself. So programs import them from the module of the method.
"""

import json

import pytest

from tests.client.worker.program.shop import log_at_exit
from tests.harness.nodes.releases import COMMITS, Release

pytestmark = pytest.mark.slow

LIST_NAMES = """
import ast, inspect, json, re, sys
from pathlib import Path
from typing import TypeVar
import simpul, simpul.errors

sources = Path(simpul.__file__).parent.rglob("*.py")
statements = [statement for file in sources for statement in ast.parse(file.read_bytes()).body]
defined = {statement.name for statement in statements if isinstance(statement, ast.ClassDef)}
for statement in statements:
    if isinstance(statement, ast.Assign):
        defined |= {target.id for target in statement.targets if isinstance(target, ast.Name)}

exported = [getattr(simpul, name) for name in simpul.__all__]
classes = {base for kind in exported if inspect.isclass(kind) for base in kind.__mro__}
methods = [value for kind in classes for name, value in vars(kind).items() if not name.startswith("_")]
annotations = [text for method in methods for text in getattr(method, "__annotations__", {}).values()]
public = {*simpul.__all__, *vars(simpul.errors), *re.findall(r"\\w+", str(annotations))} & defined
modules = {kind.__module__ for kind in classes if kind.__module__.startswith("simpul.")}

def is_type(module, name):
    is_camel_case = name[0].isupper() and not name.isupper()
    return is_camel_case and name in vars(module) and not isinstance(vars(module)[name], TypeVar)

loaded = {name: sys.modules[name] for name in modules}
types = {path: [name for name in public if is_type(module, name)] for path, module in loaded.items()}
print(json.dumps(types))
"""

IMPORT_NAMES = """
import importlib, json

for module, names in json.loads(os.environ["NAMES"]).items():
    for name in names:
        if not hasattr(importlib.import_module(module), name):
            note(f"{module}.{name}")
"""


@pytest.mark.release
@pytest.mark.parametrize("version", ["0.12.0", "0.13.0"])
def test_public_types_stay_in_the_modules_of_the_public_classes(shop, version, tmp_path):
    names = Release(COMMITS[version], tmp_path).run(LIST_NAMES).decode()
    assert "Published" in json.loads(names)["simpul.blocking.topic"]
    log_at_exit(shop.python(IMPORT_NAMES, "shop.py", NAMES=names))
    assert sorted(shop.ledger()) == []


def test_names_of_export_and_import_stay_in_the_transfer_module(shop):
    names = "Exported Imported Progress FORMAT LATEST_FORMAT exporting importing is_file_error require_export"
    log_at_exit(shop.python(IMPORT_NAMES, "shop.py", NAMES=json.dumps({"simpul.queue.transfer": names.split()})))
    assert shop.ledger() == []
