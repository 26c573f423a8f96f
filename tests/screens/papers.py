"""
papers.py FOLDER: makes the manual's pictures of printed documents, from a stored election, and of
a slip and a ballot paper, from a kiosk with a mock printer.
"""
import os
import runpy
import subprocess
import sys
import tempfile

from testlib import ROOT, write_file

test = runpy.run_path(os.path.join(ROOT, "tests/desk/test_paper"))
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

with tempfile.TemporaryDirectory() as folder:
    day = runpy.run_path(os.path.join(ROOT, "tests/kiosk/test_kiosk_paper"))["Day"](folder)
    try:
        day.vote()
    finally:
        day.e.stop_nodes()
    write_file(os.path.join(sys.argv[1], "slip.png"), day.printer.papers[0])

with tempfile.TemporaryDirectory() as folder:
    test = runpy.run_path(os.path.join(ROOT, "tests/kiosk/test_paper_record"))
    election = test["Election"](folder, test["PROGRAMS"], 2, test["DEFINITION"], quiet=True)
    try:
        hall = test["Hall"](election)
        write_file(os.path.join(sys.argv[1], "ballot-paper.png"), hall.vote(hall.short[0], ["3"]))
        hall.kiosk.leave()
    finally:
        election.stop_nodes()
