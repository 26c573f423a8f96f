"""
testlib: what all Python tests, demos and benchmarks share: cases, assertions, polling and paths.

Each folder of scripts has a symbolic link to this package, so a script runs without any setup.
Import it before other test modules, because it makes those of the other folders importable.
"""
import os
import sys

from .cases import (expect, expect_exit, failures, finish, holds, random_seed, report, run_cases,
                    run_checks, subtest)
from .waiting import polling, wait_for

__all__ = ["BUILD", "ROOT", "expect", "expect_exit", "failures", "finish", "holds", "polling",
           "random_seed", "report", "run_cases", "run_checks", "subtest", "wait_for"]

ROOT = os.path.realpath(os.path.join(__file__, "..", "..", ".."))
BUILD = os.path.abspath(os.environ.get("BUILD", "build"))

sys.path += [os.path.join(ROOT, "tests", folder)
             for folder in ("demo", "e2e", "web", "compat", "reference", "sim")]
