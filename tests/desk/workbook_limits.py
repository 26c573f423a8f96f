"""
workbook_limits.py: makes XLSX and ODS files that exceed one limit each (common/table/limit.h).

`new --form` must refuse each within 1 GB of address space, and name the file and the limit.
"""
import os
import random
import resource
import subprocess
import tempfile
import time
import zipfile

from testlib import BUILD, expect_exit, finish

OFFICER = os.path.join(BUILD, "tally-officer")
MB = 1 << 20
RELATION = "<Relationship Id='{0}' Type='r/{1}' Target='{0}.xml'/>"


def many(text, count):
    """Yields the repeated text in chunks."""
    step = max(1, MB // len(text))
    for done in range(0, count, step):
        yield text * min(step, count - done)


def each(text, count):
    """Repeats the text with the numbers 1, 2, ... filled in."""
    for start in range(1, count + 1, 10000):
        yield "".join(text.format(i) for i in range(start, min(start + 10000, count + 1)))


def xlsx(sheet=(), strings=(), styles=(), sheets=1):
    return {
        "[Content_Types].xml": ["<Types/>"],
        "_rels/.rels": ["<R>", RELATION.format("book", "officeDocument"), "</R>"],
        "book.xml": ["<w>", *each("<sheet name='s{}' id='sheet'/>", sheets), "</w>"],
        "_rels/book.xml.rels": ["<R>", RELATION.format("sheet", "worksheet"),
                                RELATION.format("strings", "sharedStrings"),
                                RELATION.format("styles", "styles"), "</R>"],
        "sheet.xml": ["<w>", sheet, "</w>"], "strings.xml": ["<sst>", strings, "</sst>"],
        "styles.xml": ["<s>", styles, "</s>"]}


def ods(*content):
    return {"content.xml": ["<d>", *content, "</d>"]}


def table(*rows):
    return ods("<table>", *rows, "</table>")


def ods_row(text="x", rows=1, columns=1):
    return (f"<table-row number-rows-repeated='{rows}'><table-cell number-columns-repeated="
            f"'{columns}'><p>{text}</p></table-cell></table-row>")


def padded(parts, megabytes):
    """Adds incompressible bytes, since a larger file may unpack to a larger size."""
    return {**parts, "picture": [random.Random(1).randbytes(megabytes * MB)]}


# Name, the limit in the message, the parts, and whether the case is cheap enough for `make test`.
def cases():
    long_cell = "<si><t>" + "x" * 60000 + "</t></si>"
    shared = "<row><c t='s'><v>0</v></c></row>"
    for kind, wrap in (("xlsx", xlsx), ("ods", ods)):
        yield f"deep.{kind}", "128 levels", wrap(many("<a>", 10 * MB)), True
        yield f"tag.{kind}", "4 MB of memory", wrap(["<a b='", many("x", 8 * MB), "'/>"]), True
        yield f"comment.{kind}", "4 MB of memory", wrap(["<!--", many("x", 60 * MB), "-->"]), False
        yield f"names.{kind}", "4 MB of memory", wrap(each("<a{}/>", 200000)), True
        yield (f"attributes.{kind}", "4 MB of memory",
               wrap(["<a", each(" b{}=''", 500000), "/>"]), False)
        yield f"bomb.{kind}", "250 times", wrap(many(" ", 65 * MB)), kind == "ods"
        yield f"huge.{kind}", "3072 MB", padded(wrap(many(" ", 3073 * MB)), 16), False
    yield "sheets.xlsx", "64 sheets", xlsx(sheets=65), True
    yield "sheets.ods", "64 sheets", ods(many("<table/>", 65)), True
    yield "columns.xlsx", "256 columns", xlsx(["<row><c r='IW1'><v>1</v></c></row>"]), True
    yield "columns.ods", "256 columns", table(ods_row(columns=257)), True
    yield "rows.xlsx", "1100000 rows", xlsx(many("<row><c><v>1</v></c></row>", 1100001)), False
    yield "rows.ods", "1100000 rows", table(ods_row(rows=1100001)), True
    yield "cell.xlsx", "65536 bytes", xlsx(strings=["<si><t>", "x" * 65537, "</t></si>"]), True
    yield "cell.ods", "65536 bytes", table(ods_row("x" * 65537)), True
    yield "fonts.xlsx", "65536 fonts", xlsx(styles=["<fonts>", many("<font/>", 65537)]), True
    yield "styles.xlsx", "65536 fonts", xlsx(styles=["<cellXfs>", many("<xf/>", 65537)]), True
    yield "styles.ods", "65536 fonts", ods(each("<style name='{}'/>", 65537)), True
    yield "formats.xlsx", "4096 number", xlsx(styles=many("<numFmt formatCode='0'/>", 4097)), True
    yield "merges.xlsx", "1048576 merged", xlsx(many("<mergeCell ref='A1:A2'/>", MB + 1)), False
    yield "merges.ods", "1048576 merged", table(many(
        "<table-row>" + "<table-cell number-rows-spanned='2'/>" * 2 + "</table-row>",
        524289)), False
    yield "repeats.xlsx", "250 times", xlsx(many(shared, 10000), [long_cell]), False
    yield "repeats.ods", "250 times", table(ods_row(rows=1000000, columns=256)), True
    yield "text.xlsx", "512 MB of text", padded(xlsx(many(shared, 10000), [long_cell]), 3), False
    yield "strings.xlsx", "512 MB of text", padded(xlsx(strings=many(long_cell, 9000)), 3), False
    yield "text.ods", "512 MB of text", padded(table(ods_row("x" * 60000, 10000)), 3), False
    yield "cells.xlsx", "67108864 cells", padded(
        xlsx(many("<row><c r='IV1'><v>1</v></c></row>", 5000), sheets=64), 3), False
    yield "cells.ods", "67108864 cells", padded(table(ods_row(rows=1000000, columns=256)), 3), False


def write_pieces(out, pieces):
    stack = [iter(pieces)]
    while stack:
        piece = next(stack[-1], None)
        if piece is None:
            stack.pop()
        elif isinstance(piece, (str, bytes)):
            out.write(piece.encode() if isinstance(piece, str) else piece)
        else:
            stack.append(iter(piece))


def write(path, parts):
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as z:
        for name, pieces in parts.items():
            with z.open(name, "w", force_zip64=True) as out:
                write_pieces(out, pieces)


def limit_memory():
    resource.setrlimit(resource.RLIMIT_AS, (1000000 * 1024, 1000000 * 1024))


def main(only_cheap):
    with tempfile.TemporaryDirectory() as folder:
        for name, limit, parts, is_cheap in cases():
            if only_cheap and not is_cheap:
                continue
            path = os.path.join(folder, name)
            write(path, parts)
            began = time.monotonic()
            p = subprocess.run([OFFICER, "new", "--form", path, "--out", path + ".json"], text=True,
                               stdin=subprocess.DEVNULL, capture_output=True, check=False,
                               preexec_fn=limit_memory)
            wanted = f"{name} is too large: the limit is {limit}"
            expect_exit(f"{name} is refused: {limit} ({time.monotonic() - began:.1f} s)",
                        (p.returncode, p.stderr), 65, wanted)
    return finish()
