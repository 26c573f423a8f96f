"""
dependencies.py: finds the programs, headers and libraries that a make target uses, and the Debian
packages that provide them.

It scans the output of `make -n` and the scripts named there, and asks dpkg who owns each file.
tests/install/full_bare checks the same by running the targets on a minimal Debian.
"""
import ast
import functools
import glob
import os
import re
import subprocess
import tempfile

from testlib import CLASSES, ROOT, read_text

# The packages that the README assumes to be installed.
BARE = ("apt", "git", "make")
# The programs that make leaves out if their libraries are missing.
OPTIONAL = re.search(r'^OPTIONAL="(.*)"', read_text(ROOT, ".ci/deps.sh"), re.M)[1].split()
BUILTIN = {"kill", "time", "GET", "POST", "column"}   # the last three are data here, not programs
# Fixed owners, because Node.js may have been installed without dpkg.
FIXED_OWNERS = {"npm": "npm", "npx": "npm", "node": "nodejs"}
RUNS = ("run", "Popen", "call", "check_call", "check_output", "execvp", "execlp", "said")
SCRIPTS = re.compile(r"(?<![\w./-])[\w./-]*\b[\w-]+(?:\.py|\.sh|\.bash|\.mjs)\b|"
                     r"\b(?:tests|common|\.ci)/[\w./-]+")


# --- Debian packages ----------------------------------------------------------------------------

OWNED = re.compile(r"^(?:/usr)?/s?bin/([^/\n]+)$|^/usr/include/(?:\w+-linux-gnu/)?(.+\.h)$|"
                   r"^/usr/lib/(?:[^/\n]+-linux-gnu/)?lib([^/\n]+)\.(?:so|a)$", re.M)


@functools.lru_cache(None)
def owners(lists="/var/lib/dpkg/info"):
    """
    {program, <header.h> or -llibrary: package}, of the packages that .ci/deps.sh can bring.  Others
    are ignored: any word of a script might be the name of a program in one of them.
    """
    found, ours = {}, with_dependencies(listed("all"))
    for path in sorted(glob.glob(f"{lists}/*.list")):
        package = os.path.basename(path)[:-5].split(":")[0]
        if package not in ours:
            continue
        with open(path, encoding="utf-8") as f:
            for program, header, library in OWNED.findall(f.read()):
                found[program or header and f"<{header}>" or f"-l{library}"] = package
    for link in glob.glob("/etc/alternatives/*"):
        true = os.path.basename(os.path.realpath(link))
        found.setdefault(os.path.basename(link), found.get(true))
    return {**found, **FIXED_OWNERS, **dict.fromkeys(BUILTIN)}


@functools.lru_cache(None)
def depends():
    """{package: dependencies, each a list of alternatives}. The key "" has the base system."""
    output = subprocess.run(["dpkg-query", "-W", "-f", "${Package}\t${Essential}${Priority}\t"
                             "${Provides}\t${Pre-Depends}, ${Depends}\n"], capture_output=True,
                            text=True, check=True).stdout
    found, provided = {"": [[name] for name in BARE]}, {}

    def names(field):
        return [[part.split()[0].split(":")[0] for part in one.split("|")]
                for one in field.split(",") if one.strip()]
    for line in output.splitlines():
        package, rank, provides, needs = line.split("\t")
        found[package] = names(needs)
        if rank.startswith("yes") or rank.endswith("required"):
            found[""].append([package])
        for one in names(provides):
            provided.setdefault(one[0], package)
    return {package: [[n if n in found else provided.get(n) for n in one] for one in needs]
            for package, needs in found.items()}


def with_dependencies(packages):
    """These packages, the base system, and all their transitive dependencies."""
    known, waiting = set(), ["", *packages]
    while waiting:
        package = waiting.pop()
        if package not in known:
            known.add(package)
            waiting += [next((n for n in one if n), one[0]) for one in depends().get(package, ())]
    return known


@functools.lru_cache(None)
def listed(*groups):
    return subprocess.run([os.path.join(ROOT, ".ci", "deps.sh"), "list", *groups], text=True,
                          capture_output=True, check=True).stdout.split()


# --- commands in scripts ------------------------------------------------------------------------

def shell_commands(text):
    """The words in command position in a shell script."""
    text = re.sub(r"\\\n", " ", text)
    text = re.sub(r"(?ms)(\b(?:python3|node)\b[^\n]*<<-?'?(\w+)[^\n]*).*?^\s*\2$", r"\1", text)
    text = re.sub(r"#(?<!\S#).*", "", text)
    text = re.sub(r"'[^']*'|\becho \"[^\"$]*\"", "''", text)
    begins = r"(?:^|[;|&(`{]|\$\(|\b(?:then|do|else|if|while|until|exec|env|timeout \S+|!)\s)\s*"
    settings = r"(?:\w+=(?:\"[^\"]*\"|\S*)\s+)*"
    return re.findall(begins + settings + r"([a-z][\w.+-]*)(?=[\s;)]|$)", text, re.M)


def calls_and_lists(tree):
    """Like a filtered ast.walk, but faster."""
    waiting = [tree]
    while waiting:
        node = waiting.pop()
        if isinstance(node, list):
            waiting += node
        elif isinstance(node, ast.AST) and not isinstance(node, (ast.Name, ast.Constant)):
            waiting += [getattr(node, field) for field in node._fields]
            if isinstance(node, (ast.Call, ast.List)):
                yield node


def python_commands(text):
    """Strings that may be commands: first in a list, or first argument of a function in RUNS."""
    found, asked = set(), set()
    if not re.search(r"^import (?:subprocess|pty)|^from [\w.]+ import", text, re.M):
        return found            # it starts no programs
    for node in calls_and_lists(ast.parse(text)):
        called = getattr(node.func, "attr", getattr(node.func, "id", "")) \
            if isinstance(node, ast.Call) else ""
        first = node.elts if isinstance(node, ast.List) else \
            node.args if called in RUNS or called == "which" else []
        if first and isinstance(first[0], ast.Constant) and isinstance(first[0].value, str):
            (asked if called == "which" else found).add(first[0].value)
    return found - asked    # a program that is looked up with which() is optional


def script_names(text):
    return {name for word in set(text.split()) if re.search(r"/|\.(?:py|sh|bash|mjs)", word)
            for name in SCRIPTS.findall(word)}


def imported(text):
    """The last part of each module's name, and the modules that come from testlib's packages."""
    names = re.findall(r"^\s*(?:from|import) (?:\w+\.)*(\w+)", text, re.M)
    for listed_names in re.findall(r"^from testlib(?:\.\w+)? import (\([^)]*|.*)", text, re.M):
        names += [CLASSES.get(name, name).split(".")[-1]
                  for name in re.findall(r"\w+", listed_names)]
    return names


@functools.lru_cache(None)
def modules():
    return {os.path.basename(path): path
            for path in glob.glob(os.path.join(ROOT, "tests", "**", "*.*"), recursive=True)
            if path.endswith((".py", ".bash", ".mjs", ".sh"))}


def installs(text):
    """The groups of .ci/deps.sh that a script asks for."""
    return {g for output in re.findall(r"deps\.sh\W+install\W(.*)", text)
            for g in re.findall(r"\w[\w-]*", output)}


@functools.lru_cache(None)
def read_script(path):
    """(what it starts, the scripts that it names, the groups that it installs)."""
    with open(path, encoding="utf-8", errors="replace") as f:
        text = f.read()
    is_python = path.endswith(".py") or "python" in text.split("\n", 1)[0]
    if path.endswith(".mjs"):
        return set(re.findall(r"\bspawn(?:Sync)?\(\"([\w-]+)\"", text)) | {"node"}, set(), set()
    starts = python_commands(text) | {"python3"} if is_python else set(shell_commands(text))
    code = re.sub(r'"""[\s\S]*?"""', "", text) if is_python else text
    code = re.sub(r"#(?<!\S#).*", "", code)
    names = script_names(code)
    names |= {name + ".py" for name in imported(text)} if is_python else set()
    return (starts, {found for name in names if (found := script(name, os.path.dirname(path)))},
            installs(code))


@functools.lru_cache(None)
def script(name, beside=ROOT):
    """Resolves a name to a script in the source tree, or None. deps.sh is ignored."""
    if name.endswith("deps.sh"):
        return None
    for path in (os.path.join(beside, name), os.path.join(ROOT, name),
                 modules().get(os.path.basename(name), "")):
        if os.path.isfile(path) and (path.endswith((".py", ".sh", ".bash", ".mjs")) or
                                     os.access(path, os.X_OK)):
            return os.path.abspath(path)
    return None


def follow(scripts):
    """Follows scripts transitively. Returns ({command: its script}, installed groups)."""
    starts, groups, seen, waiting = {}, set(), set(), list(scripts)
    while waiting:
        path = waiting.pop()
        if path not in seen:
            seen.add(path)
            words, more, asked = read_script(path)
            starts.update(dict.fromkeys(words, os.path.relpath(path, ROOT)))
            groups |= asked
            waiting += more
    return starts, groups


@functools.lru_cache(None)
def headers(path):
    return frozenset(re.findall(r"^#\s*include (<[^>]+>)", read_text(ROOT, path), re.M))


@functools.lru_cache(None)
def target(name, left_out=None):
    """Returns (groups that the target installs, {program, header or library: its user})."""
    options = [f"LEFT_OUT={left_out}"] if left_out else []
    with tempfile.TemporaryDirectory() as build:
        output = subprocess.run(["make", "-rn", "V=1", f"BUILD={build}", "JOBS=1", *options, "-W",
                                 "voter-client/observer/page/package-lock.json", name], cwd=ROOT,
                                capture_output=True, text=True, check=True).stdout
    # WebAssembly is compiled without the system's headers.
    output = re.sub(r"(--target=wasm32).* -c -o .*", r"\1", output.replace("\\\n", " "))
    compiled = set(re.findall(r" -c -o \S+ (\S+\.c)$", output, re.M))
    rest = re.sub(r"^.* -c -o .*\n", "", output, flags=re.M)
    starts, groups = follow({found for word in script_names(rest)
                             if (found := script(word))})
    starts = {**starts, **dict.fromkeys(shell_commands(rest), "its recipe"),
              **dict.fromkeys(re.findall(r"(?<= )-l[\w+-]+", rest), "its recipe")}
    for path in compiled:
        starts.update(dict.fromkeys(headers(path), path))
    return groups | installs(rest), starts


def missing(name, without=(), **where):
    """What the target uses but does not install, on a Debian with only git and make."""
    groups, starts = target(name)
    there = with_dependencies(set(listed(*sorted(groups))) - set(without))
    owner = owners(**where)
    absent = {owner.get(word) for word in starts} - there
    if left_out := " ".join(program for program in OPTIONAL if absent & set(listed(program))):
        starts = target(name, left_out)[1]
    return sorted(f"{word} of the package {owner[word]}, for {by}" for word, by in starts.items()
                  if owner.get(word) and owner[word] not in there)
