"""
node_heights.py: makes the tests of the manual wait until the nodes have the same blocks.

`submit --wait` returns when one node has the block. A person is then slower than the other nodes,
but a script could export an archive from a node that is still a block behind.
"""
import glob
import os
import re
import subprocess

from testlib import wait_for

PATIENCE_S = 60


def heights(town):
    """The heights of the nodes that answer."""
    found = set()
    for folder in glob.glob(os.path.join(town.folder, "*-node")):
        status = subprocess.run(["tally-server", "status", "--config", "node.ini"], cwd=folder,
                                env={**os.environ, "PATH": town.path}, capture_output=True,
                                text=True, timeout=PATIENCE_S, check=False)
        found.update(re.findall(r"^height=(\d+)$", status.stdout, re.M))
    return found


def wait_before_exports(town_class):
    """Wraps Town.run of test_operating."""
    run = town_class.run

    def run_when_synced(town, block, k):
        if "tally-server export" in block.text:
            wait_for("the nodes to reach one height", lambda: len(heights(town)) <= 1, PATIENCE_S)
        run(town, block, k)
    town_class.run = run_when_synced
    return town_class
