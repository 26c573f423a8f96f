"""
python39.py FOLDER: finds syntax that Python 3.9 lacks, the newer library features that a verifier
is likely to use, and imports from outside the standard library.
"""
import ast
import sys
from pathlib import Path

NEWER = {"bit_count", "pairwise", "batched", "sumprod", "file_digest", "StrEnum", "Self", "Never",
         "TypeAlias", "TypeGuard", "NotRequired"}
TYPES = {"None", "bool", "bytes", "dict", "int", "list", "str", "tuple"}


def is_union(node):
    return isinstance(node, ast.BinOp) and isinstance(node.op, ast.BitOr)


def is_newer(node):
    if isinstance(node, ast.Call):
        name = getattr(node.func, "attr", getattr(node.func, "id", ""))
        keywords = {k.arg for k in node.keywords}
        return (name in ("to_bytes", "from_bytes") and len(node.args) + len(keywords) < 2 or
                name in ("zip", "dataclass") and keywords & {"strict", "slots", "kw_only"} or
                name.startswith(("bisect", "insort")) and "key" in keywords)
    if isinstance(node, ast.Import):
        return any(n.name.split(".")[0] not in sys.stdlib_module_names for n in node.names)
    if isinstance(node, ast.ImportFrom) and node.level == 0:
        return (node.module.split(".")[0] not in sys.stdlib_module_names or
                any(n.name in NEWER for n in node.names))
    if is_union(node):
        return any(ast.unparse(side).split("[")[0] in TYPES for side in (node.left, node.right))
    return isinstance(node, ast.Attribute) and node.attr in NEWER


def newer_lines(path):
    text = path.read_text(encoding="utf-8")
    is_deferred = "from __future__ import annotations" in text
    annotations = set()
    for node in ast.walk(ast.parse(text, path, feature_version=(3, 9))):
        if annotation := getattr(node, "annotation", getattr(node, "returns", None)):
            annotations.update(ast.walk(annotation))
        if (is_union(node) and not is_deferred) if node in annotations else is_newer(node):
            yield f"{path}:{node.lineno}: {ast.unparse(node)}"


if __name__ == "__main__":
    found = [line for path in Path(sys.argv[1]).rglob("*.py") for line in newer_lines(path)]
    print(*found, f"{len(found)} lines need more than Python 3.9", sep="\n")
    sys.exit(1 if found else 0)
