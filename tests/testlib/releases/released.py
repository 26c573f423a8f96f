"""
released.py: builds the previous release from this repository's history, for tests of an upgrade.

PREVIOUS_BUILD may name its build folder instead, inside its sources, after `make all test-build`.
"""
import os
import subprocess

from testlib import ROOT
from testlib.once import KEPT, once

PREVIOUS = "fa64ddd74"   # 0.10.0


def make_previous(*targets):
    """Returns the release's build folder, which is kept for other tests."""
    def unpack(folder):
        source = subprocess.check_output(["git", "-C", ROOT, "archive", PREVIOUS])
        subprocess.run(["tar", "-x", "-C", folder], input=source, check=True)
    folder = once(os.path.join(KEPT, f"release-{PREVIOUS}"), unpack)
    # In a test's own network namespace, npm would try its registry for ten minutes.
    subprocess.run(["flock", "-o", folder, "make", "-s", "-C", folder, "BUILD=build", *targets],
                   check=True, env={**os.environ, "npm_config_prefer_offline": "true"})
    return os.path.join(folder, "build")


def previous_build(*targets):
    """The absolute path of a build folder of the previous release that has these targets."""
    return os.path.abspath(os.environ.get("PREVIOUS_BUILD") or make_previous(*targets))
