"""
released.py: the scripts of an earlier release, as they were, with today's programs.

vN/scripts.tar.xz holds them: the demo, the manual, and the test that typed the manual's commands.
When a script fails, the program is wrong, not the script.
"""
import contextlib
import glob
import importlib.machinery
import importlib.util
import os
import re
import subprocess
import sys
import tarfile
import tempfile

from testlib import BUILD, ROOT
from testlib.once import KEPT, once
from testlib.polls.node_heights import wait_before_exports


@contextlib.contextmanager
def unpacked(release):
    """Unpacks the release's scripts into a temporary folder, and changes to it."""
    before = os.getcwd()
    with tempfile.TemporaryDirectory(prefix=f"kalpis-{release}-") as folder:
        with tarfile.open(f"{ROOT}/tests/compat/{release}/scripts.tar.xz") as tar:
            tar.extractall(folder)
        os.chdir(folder)
        try:
            yield folder
        finally:
            os.chdir(before)


def build(commit, *targets):
    """Makes these targets of a commit in this repository's history.  Returns its build folder,
    which is kept for other tests."""
    def unpack(folder):
        source = subprocess.check_output(["git", "-C", ROOT, "archive", commit])
        subprocess.run(["tar", "-x", "-C", folder], input=source, check=True)
    folder = once(os.path.join(KEPT, f"release-{commit}"), unpack)
    # In a test's own network namespace, npm would try its registry for ten minutes.
    subprocess.run(["flock", "-o", folder, "make", "-s", "-C", folder, "BUILD=build", *targets],
                   check=True, env={**os.environ, "npm_config_prefer_offline": "true"})
    return os.path.join(folder, "build")


def demo(release, programs="cheap", **settings):
    """
    Runs the release's demo election, and returns a list of failures.  programs: a folder below
    the build; those in "cheap" unlock key files quickly.
    """
    with unpacked(release) as folder:
        env = {**os.environ, "BUILD": os.path.join(BUILD, programs), "FOLDER": "demo",
               **{name: str(value) for name, value in settings.items()}}
        p = subprocess.run([sys.executable, "-B", "tests/demo/demo.py"], cwd=folder, env=env,
                           stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return [] if p.returncode == 0 else [f"exit {p.returncode}", p.stdout[-6000:]]


def reworded():
    """(old words, new words) of each sentence that was reworded: see reworded/README.md."""
    pairs = []
    for path in sorted(glob.glob(f"{ROOT}/tests/compat/reworded/*.txt")):
        with open(path, encoding="utf-8") as f:
            pairs += [line.rstrip("\n").replace("\\n", "\n").split(" => ") for line in f
                      if line.strip() and not line.startswith("#")]
    for old, _ in pairs:
        if re.search(r"^[a-z][a-z-]*=", old, re.M):
            raise ValueError(f"a key=value line cannot be reworded: {old}")
    return pairs


def manual(release, **renamed):
    """
    Runs the manual's commands in order, and checks their documented output.  renamed maps each
    phase that no longer exists to its replacement.
    """
    with unpacked(release):
        loader = importlib.machinery.SourceFileLoader("manual", "tests/e2e/test_operating")
        sys.dont_write_bytecode = True
        page = importlib.util.module_from_spec(importlib.util.spec_from_loader("manual", loader))
        loader.exec_module(page)
        unseen = page.unseen   # finds documented output that a command did not print

        def still_unseen(want, got):
            for old, new in renamed.items():
                want = want.replace(f"phase=…{old}", f"phase=…{new}")
            for old, new in reworded():
                want = want.replace(old, new)
            return unseen(want, got)
        page.unseen = still_unseen
        wait_before_exports(page.Town)
        os.environ["BUILD"] = BUILD
        return [] if page.main() == 0 else ["a command of the manual failed; see above"]
