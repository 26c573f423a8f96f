"""
papers.py FOLDER: makes the manual's pictures of printed documents, from a stored election.
"""
import os
import runpy
import subprocess
import sys
import tempfile

from testlib import ROOT

test = runpy.run_path(os.path.join(ROOT, "tests/e2e/test_paper"))
with tempfile.TemporaryDirectory() as folder:
    papers = test["Papers"](folder)
    papers.cards()
    test["run_ok"](test["OBSERVER"], "sheet", test["BOROUGH"], "-f", papers.fingerprint, "-o",
                   f"{folder}/sheet.pdf")
    for name, source, *options in (("poster", "poster.pdf"), ("result", "sheet.pdf"),
                                   ("ballot", "ballots/ballot-west.pdf"),
                                   ("card", "cards.pdf", "-r", "96", "-W", "397", "-H", "561")):
        subprocess.run(["pdftoppm", "-png", "-singlefile", *(options or ["-r", "48"]),
                        f"{folder}/{source}", os.path.join(sys.argv[1], name)], check=True)
