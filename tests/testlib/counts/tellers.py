"""Tellers who fill in the spreadsheet of `kalpis hand-count`, and readers of what is published."""
import csv
import html
import re
import zipfile

from testlib import read_text

BUNDLE = 25


def flat(text):
    return " ".join(re.sub(r"\n +\| ", " ", re.sub("[\u2066-\u2069]", "", text)).split())


def page_text(path):
    body = read_text(path).partition("<body")[2].partition(">")[2]
    body = re.sub(r"<(script|style|template|svg)\b.*?</\1>", "", body, flags=re.S)
    return flat(html.unescape(re.sub(r"<[^>]*>", " ", body)))


class Spreadsheet:
    """The empty spreadsheet. first_rows: the index of each question's first row to fill in."""

    def __init__(self, path):
        with zipfile.ZipFile(path) as book:
            xml = book.read("xl/worksheets/sheet1.xml").decode()
        rows = {int(number): [html.unescape(re.sub("<[^>]*>", "", cell)).replace("_x005F_", "_")
                              for cell in re.findall("<c .*?</c>", cells)]
                for number, cells in re.findall(r'<row r="(\d+)"[^>]*>(.*?)</row>', xml)}
        self.rows = [rows.get(number + 1, []) for number in range(max(rows))]
        self.first_rows = [i for i, row in enumerate(self.rows) if row == ["1"]]

    def fill(self, papers):
        """A paper has, for each question, the numbers in its boxes, or None to leave it out."""
        for question, first in enumerate(self.first_rows):
            own = [paper[question] for paper in papers if paper[question] is not None]
            headings = self.rows[first - 1]
            if headings[0] == "Paper no.":
                figures = [[rank or "" for rank in p] + ["" if any(p) else "x"] for p in own]
            else:
                figures = [[len(bundle), *map(sum, zip(*bundle)), sum(not any(p) for p in bundle)]
                           for at in range(0, len(own), BUNDLE) for bundle in [own[at:at + BUNDLE]]]
            for i, row in enumerate(figures):
                self.rows[first + i] += row[:len(headings) - 1]
        return self

    def save(self, path):
        with open(path, "w", newline="", encoding="utf-8") as out:
            csv.writer(out).writerows(self.rows)
