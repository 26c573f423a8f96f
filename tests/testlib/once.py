"""once.py: makes something once, for all the test programs that need it."""
import fcntl
import hashlib
import os
import shutil
import subprocess

from . import BUILD, EFFORT, ROOT

KEPT = os.path.join(BUILD, "full")   # what `make test-full` keeps between runs


def once(folder, make):
    """Returns the folder, which make(folder) fills unless that has succeeded before."""
    os.makedirs(os.path.dirname(folder), exist_ok=True)
    with open(folder + ".lock", "a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (os.path.isdir(folder) and os.path.getsize(lock.name)):
            lock.truncate(0)
            shutil.rmtree(folder, ignore_errors=True)
            os.mkdir(folder)
            make(folder)
            lock.write("complete\n")
    return folder


def copy_shared(folder, inputs, make, copy=shutil.copy2):
    """Fills the folder as make(folder) does.  Under tests/run, only the first caller with these
    inputs runs make, and each gets its files through copy(source, target)."""
    if "RUN_CACHE" not in os.environ:
        make(folder)
        return
    name = hashlib.sha256(repr(inputs).encode()).hexdigest()
    shutil.copytree(once(os.path.join(os.environ["RUN_CACHE"], name), make), folder,
                    copy_function=copy, dirs_exist_ok=True)


def derive_keys_once(folder):
    """Returns the environment in which programs at EFFORT=0 pay for each key file's Argon2id only
    once. The derived keys are kept in the folder."""
    return {} if EFFORT else {"LD_PRELOAD": f"{BUILD}/tests/e2e/derive_once.so",
                              "DERIVED_KEYS": folder}


def current_code(root=ROOT):
    """The commit, followed by a hash of any uncommitted changes and new files."""
    def git(*words, typed=b""):
        return subprocess.check_output(["git", "-C", root, *words], input=typed)
    new = git("ls-files", "-z", "--others", "--exclude-standard").split(b"\0")
    files = b"\n".join(n for n in new if os.path.isfile(os.path.join(os.fsencode(root), n)))
    changes = git("diff", "--binary", "HEAD") + b"".join(new) + \
        git("hash-object", "--stdin-paths", typed=files)
    commit = git("rev-parse", "HEAD").decode()[:12]
    return f"{commit}-{hashlib.sha256(changes).hexdigest()[:8]}" if changes else commit
