#!/usr/bin/env python3
"""
linters.py: runs the standard linters on every file that before.txt does not name: clang-tidy for C,
flake8 for Python, ESLint for TypeScript; and on the product mypy and tsc.

Findings keep the linter's rule name.  Run alone (`make lint-moved`), this updates before.txt with
the renames that git has recorded.
"""
import concurrent.futures
import functools
import hashlib
import json
import os
import re
import subprocess
import sys

sys.dont_write_bytecode = True
import rules  # noqa: E402

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
BEFORE = "tests/lint/before.txt"


def files(root):
    """Every file in the source tree, except third-party ones."""
    for tree in rules.TREES:
        for folder, dirs, names in os.walk(os.path.join(root, tree)):
            rel = os.path.relpath(folder, root) + "/"
            dirs[:] = [d for d in dirs if rel + d + "/" not in rules.SKIP and
                       d not in ("node_modules", "__pycache__")]
            yield from (rel + name for name in names)


def is_python(root, path):
    if "." in os.path.basename(path):
        return path.endswith(".py")
    with open(os.path.join(root, path), "rb") as f:
        return re.match(rb"#!.*python", f.readline(100)) is not None


def has_typescript():
    """Are the result page's npm tools, including TypeScript, installed?"""
    return os.path.exists(os.path.join(ROOT, "voter-client/observer/page/node_modules"))


def before(root):
    """The names in before.txt."""
    if not os.path.exists(os.path.join(root, BEFORE)):
        return []
    with open(os.path.join(root, BEFORE), encoding="utf-8") as f:
        return [line.strip() for line in f if not line.startswith("#")]


def run(command, folder):
    """Runs a linter. An exit code that only signals findings is not an error."""
    try:
        return subprocess.run(command, cwd=folder, text=True, capture_output=True)
    except FileNotFoundError:
        sys.exit(f"lint: {command[0]} is missing.  Next: make deps")


@functools.cache
def version(program):
    return run([program, "--version"], ROOT).stdout


@functools.cache
def digest(path):
    with open(path, "rb") as f:
        return hashlib.sha256(f.read()).hexdigest()


class Linters:
    """`lint` is lint.py's view of a source tree, and `cache` a folder for earlier results."""

    def __init__(self, lint, cache):
        self.lint, self.root, self.cache = lint, lint.root, os.path.abspath(cache)

    def check(self):
        """Returns how many files are new."""
        old = before(self.root)
        gone = [p for p in old if not os.path.exists(os.path.join(self.root, p))]
        for path in gone:
            self.lint.say("gone", BEFORE, old.index(path) + 1, f"names {path}, which is not "
                          "there.  Next: make lint-moved, and commit what it changes")
        if gone:
            return 0
        new = sorted(set(files(self.root)) - set(old))
        c = [p for p in new if p.endswith((".c", ".h"))]
        python = [p for p in new if is_python(self.root, p)]
        script = [p for p in new if p.endswith((".ts", ".tsx"))]
        self.check_c(c)
        if python:
            self.check_python(python)
        for project in sorted({self.project(p) for p in script}):
            self.check_typescript(project, [p for p in script if self.project(p) == project])
        return len(c) + len(python) + len(script)

    def read(self, linter, folder, pattern, result):
        """Records each output line that matches; the pattern captures path, line, rule and text."""
        found = list(re.finditer(pattern, result.stdout, re.M))
        for m in found:
            path = os.path.relpath(os.path.join(self.root, folder, m["path"]), self.root)
            self.lint.say(m["rule"] or linter, path, int(m["line"]), m["text"])
        if result.returncode != 0 and not found:
            self.lint.say(linter, folder, 1, "failed: " + (result.stderr or result.stdout).strip())

    # --- C ---------------------------------------------------------------------------------

    def check_c(self, paths):
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            for output in pool.map(self.tidy, paths):
                self.read("clang-tidy", "", r"^(?P<path>\S+?):(?P<line>\d+):\d+: "
                          r"(?:warning|error): (?P<text>.*?)(?: \[(?P<rule>[\w.-]+).*\])?$", output)

    def tidy(self, path):
        """clang-tidy is slow, so results are cached by the contents of the file and its headers."""
        command = ["clang-tidy", "--quiet", path, "--", "-std=c17", "-D_GNU_SOURCE",
                   *self.lint.cppflags]
        state = [version("clang-tidy"), digest(os.path.join(ROOT, ".clang-tidy")), *command,
                 *(digest(os.path.join(self.root, p)) for p in self.lint.reach[path])]
        kept = os.path.join(self.cache, hashlib.sha256("\n".join(state).encode()).hexdigest())
        if os.path.exists(kept):
            with open(kept, encoding="utf-8") as f:
                return subprocess.CompletedProcess(command, 0, f.read(), "")
        result = run(command, self.root)
        result.stdout = result.stdout.replace(self.root + "/", "")   # checkouts share the cache
        if result.returncode == 0:
            os.makedirs(self.cache, exist_ok=True)
            with open(f"{kept}.{os.getpid()}", "w", encoding="utf-8") as f:
                f.write(result.stdout)
            os.replace(f.name, kept)
        return result

    # --- Python ----------------------------------------------------------------------------

    def check_python(self, paths):
        self.read("flake8", "", r"^(?P<path>.+?):(?P<line>\d+):\d+: (?P<rule>\w+) (?P<text>.*)$",
                  run(["flake8", "--isolated", f"--max-line-length={rules.COLUMNS}", *paths],
                      self.root))
        product = [p for p in paths if p.startswith(tuple(rules.PRODUCT))]
        # One run per folder, because programs import modules from their own folder.
        for folder in sorted({os.path.dirname(p) for p in product}):
            names = [os.path.basename(p) for p in product if os.path.dirname(p) == folder]
            self.read("mypy", folder,
                      r"^(?P<path>.+?):(?P<line>\d+): error: (?P<text>.*)  \[(?P<rule>[\w-]+)\]$",
                      run(["mypy", "--disallow-untyped-defs", "--scripts-are-modules",
                           "--no-error-summary", "--show-error-codes",
                           "--cache-dir", os.path.join(self.cache, "mypy"), *names],
                          os.path.join(self.root, folder)))

    # --- TypeScript ------------------------------------------------------------------------

    def project(self, path):
        """The folder above path whose package.json names the tools."""
        while path and not os.path.exists(os.path.join(self.root, path, "package.json")):
            path = os.path.dirname(path)
        return path

    def check_typescript(self, project, paths):
        folder = os.path.join(self.root, project)
        if not os.path.exists(os.path.join(folder, "node_modules/.bin/eslint")):
            self.lint.say("eslint", paths[0], 1, "has no ESLint.  Next: name eslint and typescript "
                          "in a package.json above it, and run npm ci there")
            return
        result = run(["node_modules/.bin/eslint", "--format", "json",
                      *(os.path.relpath(p, project) for p in paths)], folder)
        if result.returncode > 1:
            self.lint.say("eslint", project, 1, "failed: " + result.stderr.strip())
            return
        for file in json.loads(result.stdout):
            for m in file["messages"]:
                self.lint.say(m["ruleId"] or "eslint", os.path.relpath(file["filePath"], self.root),
                              m.get("line", 1), m["message"])
        if project.startswith(tuple(rules.PRODUCT)):
            self.read("tsc", project,
                      r"^(?P<path>.+?)\((?P<line>\d+),\d+\): error (?P<rule>TS\d+): (?P<text>.*)$",
                      run(["node_modules/.bin/tsc", "--noEmit", "--pretty", "false"], folder))


def git(*args):
    return subprocess.run(["git", *args], cwd=ROOT, text=True, capture_output=True,
                          check=True).stdout


def moved():
    """Rewrites before.txt with each file's current name, and drops deleted files."""
    first = git("log", "--diff-filter=A", "--format=%H", "-1", "--", BEFORE).strip()
    how = ["-M", "--diff-filter=R", "--name-status"]
    output = (git("log", "--reverse", "--format=", *how, f"{first}..HEAD") if first else "") \
        + git("diff", *how, "HEAD")
    renames = [line.split("\t")[1:] for line in output.splitlines() if line]
    names = set()
    for name in before(ROOT):
        for old, new in renames:
            if name == old and not os.path.exists(os.path.join(ROOT, name)):
                name = new
        if os.path.exists(os.path.join(ROOT, name)):
            names.add(name)
    with open(os.path.join(ROOT, BEFORE), "r+", encoding="utf-8") as f:
        head = [line for line in f if line.startswith("#")]
        f.seek(0)
        f.writelines([*head, *(name + "\n" for name in sorted(names))])
        f.truncate()


if __name__ == "__main__":
    moved()
