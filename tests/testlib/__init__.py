"""
testlib: what all Python tests, demos and benchmarks share: cases, assertions, polling and paths.

Each folder of scripts has a symbolic link to this package, so a script runs without any setup.
A new folder needs `ln -s ../testlib`. A helper that one folder uses stays beside its tests.

    Election                           an election at polling places, with real nodes and kiosks
    Server, Partners                   a Kalpis server in a temporary folder, or several
    Browser                            headless Chromium or Firefox
    run_cases(start, cases)            runs cases that share a server or an election
    run_checks([(name, function)])     runs functions that return their faults
    holds, report, subtest, finish     record cases one by one
    expect(got, wanted, what)          asserts inside a case
    wait_for(what, condition)          waits for another process
    ROOT, BUILD, random_seed, effort   find files, choose a seed and size a loop
    terminal.py, mail.py, qr.py        type at a program, receive mail and read QR codes
    once.py, jobs.py                   make something once for each run; split a program into jobs
    drive.py, power_cut.py             count and slow down syncs; lose what was not synced
    cases.bash, tests/e2e/town.bash    do the same for shell scripts
    */__init__.py                      says what each subpackage holds

Pass the result of run_cases, run_checks or finish to sys.exit.
"""
import faulthandler
import gc
import importlib
import os
import signal
import sys

from .cases import (EFFORT, differ, effort, expect, expect_exit, expect_in, failures, finish, holds,
                    random_seed, report, run_cases, run_checks, skip, subtest)
from .files import read, read_text, write_file
from .waiting import polling, wait_for

__all__ = ["BUILD", "EFFORT", "PROGRAMS", "ROOT", "differ", "effort", "expect", "expect_exit",
           "expect_in", "failures", "finish", "holds", "polling", "random_seed", "read",
           "read_text", "report", "run_cases", "run_checks", "skip", "subtest", "wait_for",
           "write_file"]

ROOT = os.path.realpath(os.path.join(__file__, "..", "..", ".."))
BUILD = os.path.abspath(os.environ.get("BUILD", "build"))
PROGRAMS = os.path.join(BUILD, "cheap")   # built with a low Argon2id cost, to unlock keys quickly

# The modules in tests/lint/before.txt keep their places, and import each other by their bare names.
# The last folder is for a Python that is not Debian's.
sys.path += [*(f"{ROOT}/tests/{folder}" for folder in ("demo", "e2e", "reference", "sim")),
             "/usr/lib/python3/dist-packages"]

CLASSES = {"Browser": "testlib.browsers.browser", "Election": "election",
           "Partners": "testlib.servers.partner_harness",
           "Server": "testlib.servers.server_harness"}


def __getattr__(name):
    """Imports a class on first use, so that a script needs only the packages for what it uses."""
    if name not in CLASSES:
        raise AttributeError(name)
    return getattr(importlib.import_module(CLASSES[name]), name)


faulthandler.register(signal.SIGTERM, file=2, chain=True)   # shows where a test timed out
gc.set_threshold(50_000)   # imports and parsers create many objects, and few cycles

_CURVE = os.path.join(BUILD, "tests", "curve.so")
if not EFFORT and os.path.exists(_CURVE) and "verify" not in sys.modules:
    from . import curve
    curve.install(_CURVE)
