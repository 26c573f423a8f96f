"""
paper.py: reads the text and QR codes of a PDF, and finds text that overlaps or is too near the
edge.
"""
import os
import re
import subprocess

from testlib import qr, read

EDGE = 14   # the unprintable margin, in points
WORD = re.compile(r'xMin="([-\d.]+)" yMin="([-\d.]+)" xMax="([-\d.]+)" yMax="([-\d.]+)">'
                  r'(.*?)</word>')
# Sample pdftotext output for a self-test: two overlapping words, and one at the edge.
BAD_LAYOUT = ('<page width="595" height="842">'
              '<word xMin="100" yMin="100" xMax="150" yMax="112">Ada</word>'
              '<word xMin="140" yMin="102" xMax="190" yMax="114">Alan</word>'
              '<word xMin="500" yMin="300" xMax="590" yMax="312">Emmy</word></page>')


def run(*words):
    return subprocess.run(words, capture_output=True, check=False, timeout=300)


def run_ok(*words):
    p = run(*words)
    if p.returncode != 0:
        raise AssertionError(f"exit {p.returncode}: {p.stderr.decode()}")
    return p.stdout.decode()


def text_of(path):
    """The PDF's text, with white space collapsed."""
    return " ".join(run_ok("pdftotext", "-layout", path, "-").split())


def codes_of(path):
    """Renders the PDF, and scans its QR codes."""
    return " ".join(qr.scan_pdf(read(path))).split()


def faults_in(reported):
    """Each word in the margin, and each pair of overlapping words."""
    found = []
    for number, page in enumerate(reported.split("<page ")[1:], 1):
        wide, high = map(float, re.match(r'width="([\d.]+)" height="([\d.]+)"', page).groups())
        words = sorted(((*map(float, m[:4]), m[4]) for m in WORD.findall(page)),
                       key=lambda word: word[1])
        for i, (left, top, right, bottom, text) in enumerate(words):
            if left < EDGE or top < EDGE or right > wide - EDGE or bottom > high - EDGE:
                found.append(f"page {number}: {text!r} is at the edge")
            for other in words[i + 1:]:
                if other[1] > bottom:
                    break
                across = min(right, other[2]) - max(left, other[0])
                down = min(bottom, other[3]) - other[1]
                # Lines of small print may touch.
                if across > 1 and down > 0.45 * min(bottom - top, other[3] - other[1]):
                    found.append(f"page {number}: {text!r} lies over {other[4]!r}")
    return found


def faults_of(path):
    return [f"{os.path.basename(path)}, {fault}"
            for fault in faults_in(run_ok("pdftotext", "-bbox", path, "-"))]
