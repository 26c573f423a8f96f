#!/usr/bin/env python3
"""
registers.py FOLDER VOTERS: writes one voter register as excel.xlsx, libreoffice.ods and german.csv.

registers.py FOLDER OFFICER MANIFEST COUNT SEED: tests COUNT random layouts of a small register,
with extra columns, other headings, several sheets, comments, totals and former members. Each must
be read correctly, or refused with a message that names the option to use. A clean one must be
accepted at once. The manifest needs weights, and the districts Harbour and Town.
"""
import random
import subprocess
import sys
import zipfile
from typing import NamedTuple
from xml.sax.saxutils import escape, quoteattr

from testlib import read_text

LAST = ["Müller", "O'Neill", "García", "Lefèvre", "Weiß", "Smith"]
FIRST = ["Jörg", "Zoë", "Íñigo", "François", "Anna", "Mary Ann", "Kim"]
HEAD = ["Nr.", "Nachname", "Vorname", "Wahlkreis", "Stimmen"]
KIND = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/"
MAIN = "xmlns='http://schemas.openxmlformats.org/spreadsheetml/2006/main'"


class Cell(NamedTuple):
    """A cell with its displayed text, which may be a formatted number or struck through."""
    value: str
    shown: str = ""
    form: str = ""
    struck: bool = False


Row = list[Cell | str]


class Sheet(NamedTuple):
    name: str
    rows: list[Row]
    hidden: bool = False
    merged: str = ""     # a range such as "D2:D3"


def cell_of(cell: Cell | str) -> Cell:
    return cell if isinstance(cell, Cell) else Cell(cell)


def pack(path: str, parts: dict[str, str]) -> None:
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as z:
        for name, text in parts.items():
            z.writestr(name, text)


def excel(path: str, sheets: list[Sheet]) -> None:
    """Writes an XLSX file with shared strings and number formats."""
    texts: dict[str, int] = {}
    forms: dict[tuple[str, bool], int] = {("", False): 0}

    def put(cell: Cell, place: str) -> str:
        style = forms.setdefault((cell.form, cell.struck), len(forms))
        if not cell.value:
            return ""
        if cell.shown:
            return f"<c r='{place}' s='{style}'><v>{cell.value}</v></c>"
        at = texts.setdefault(cell.value, len(texts))
        return f"<c r='{place}' s='{style}' t='s'><v>{at}</v></c>"

    parts = {"[Content_Types].xml": "<Types/>", "_rels/.rels":
             f"<r><Relationship Type='{KIND}officeDocument' Target='xl/workbook.xml'/></r>"}
    names = links = ""
    for i, sheet in enumerate(sheets, 1):
        rows = "".join(f"<row r='{r}'>" + "".join(
            put(cell_of(cell), f"{chr(65 + c)}{r}") for c, cell in enumerate(row)) + "</row>"
            for r, row in enumerate(sheet.rows, 1) if any(row))
        parts[f"xl/worksheets/sheet{i}.xml"] = \
            f"<worksheet {MAIN}><sheetData>{rows}</sheetData><mergeCells>" \
            f"<mergeCell ref='{sheet.merged}'/></mergeCells></worksheet>"
        names += f"<sheet name={quoteattr(sheet.name)} sheetId='{i}' r:id='rId{i}'" + \
            (" state='hidden'/>" if sheet.hidden else "/>")
        links += f"<Relationship Id='rId{i}' Type='{KIND}worksheet' " \
            f"Target='worksheets/sheet{i}.xml'/>"
    parts["xl/workbook.xml"] = \
        f"<workbook {MAIN} xmlns:r='r'><sheets>{names}</sheets></workbook>"
    parts["xl/_rels/workbook.xml.rels"] = \
        f"<r>{links}<Relationship Id='t' Type='{KIND}sharedStrings' Target='sharedStrings.xml'/>" \
        f"<Relationship Id='s' Type='{KIND}styles' Target='styles.xml'/></r>"
    parts["xl/sharedStrings.xml"] = \
        f"<sst {MAIN}>" + "".join(f"<si><t>{escape(t)}</t></si>" for t in texts) + "</sst>"
    parts["xl/styles.xml"] = f"<styleSheet {MAIN}><numFmts>" + "".join(
        f"<numFmt numFmtId='{164 + i}' formatCode={quoteattr(form or 'General')}/>"
        for i, (form, _) in enumerate(forms)) + \
        "</numFmts><fonts><font/><font><strike/></font></fonts><cellXfs>" + "".join(
        f"<xf numFmtId='{164 + i}' fontId='{int(struck)}'/>"
        for i, (_, struck) in enumerate(forms)) + "</cellXfs></styleSheet>"
    pack(path, parts)


def libreoffice(path: str, sheets: list[Sheet]) -> None:
    def put(cell: Cell) -> str:
        style = " t:style-name='ce1'" if cell.struck else ""
        kind = f"o:value-type='float' o:value='{cell.value}'" if cell.shown else \
            "o:value-type='string'"
        text = f"<x:p>{escape(cell.shown or cell.value)}</x:p>" if cell.value else ""
        return f"<t:table-cell{style} {kind}>{text}</t:table-cell>" if text else "<t:table-cell/>"

    tables = "".join(
        f"<t:table t:name={quoteattr(s.name)} t:style-name='ta{int(s.hidden)}'>" + "".join(
            "<t:table-row>" + "".join(put(cell_of(cell)) for cell in row) + "</t:table-row>"
            for row in s.rows) + "<t:table-row t:number-rows-repeated='1000000'>"
        "<t:table-cell t:number-columns-repeated='16000'/></t:table-row></t:table>"
        for s in sheets)
    pack(path, {
        "mimetype": "application/vnd.oasis.opendocument.spreadsheet",
        "content.xml": "<d xmlns:t='t' xmlns:x='x' xmlns:o='o' xmlns:s='s'><s:style s:name='ce1'>"
                       "<s:text-properties s:text-line-through-style='solid'/></s:style>"
                       "<s:style s:name='ta1'><s:table-properties t:display='false'/></s:style>" +
                       tables + "</d>",
    })


def text(path: str, sheets: list[Sheet], sign: str = ";", encoding: str = "cp1252") -> None:
    with open(path, "w", encoding=encoding, newline="\r\n") as f:
        for row in sheets[0].rows:
            cells = [cell_of(cell).shown or cell_of(cell).value for cell in row]
            print(*(f'"{c}"' if sign in c else c for c in cells), sep=sign, file=f)


# --- many voters ----------------------------------------------------------------------------------

def many(count: int) -> list[Sheet]:
    rows: list[Row] = [list(HEAD)]
    for i in range(1, count + 1):
        weight = "12.5" if i % 2 else "3"
        rows.append([Cell(str(i), f"{i:06}", "000000"), LAST[i % 6], FIRST[i % 7],
                     "Hafen" if i % 3 == 0 else "Stadt Süd",
                     Cell(weight, weight.replace(".", ","))])
    return [Sheet("Wähler", rows)]


# --- many layouts -------------------------------------------------------------------------------

# Headings: number, surname, first name, district, weight, street, house number, telephone, comment.
HEADINGS = {
    "en": "Member no.|Surname|First name|District|Votes|Street|No.|Telephone|Remarks",
    "de": "Mitgliedsnr.|Nachname|Vorname|Wahlkreis|Anzahl Stimmrechte|Straße|Nr.|Tel.-Nr.|Notiz",
    "fr": "N° d'adhérent|Nom|Prénom|Circonscription|Nombre de voix|Rue|N°|Téléphone|Remarques",
    "es": "N.º de socio|Apellidos|Nombre|Distrito|Votos|Calle|Número|Teléfono|Observaciones",
    "nl": "Lidnummer|Achternaam|Voornaam|Wijk|Aantal stemmen|Straat|Nr.|Telefoon|Opmerkingen",
    "it": "Numero tessera|Cognome|Nome|Circoscrizione|Voti|Via|Numero|Telefono|Note",
    "pl": "Numer członkowski|Nazwisko|Imię|Okręg|Liczba głosów|Ulica|Nr|Telefon|Uwagi",
    "pt": "N.º de sócio|Apelido|Nome próprio|Freguesia|Número de votos|Rua|N.º|Telefone|Notas",
    "sv": "Medlemsnummer|Efternamn|Förnamn|Valkrets|Antal röster|Gata|Nr|Telefon|Anmärkning",
}
PEOPLE = [("Bell", "Nora", "Harbour", 1), ("Berg", "Olaf", "Town", 2), ("Dahl", "Ida", "Town", 1),
          ("Klein", "Sam", "Harbour", 3), ("Marsh", "Tom", "Town", 1), ("Okoro", "Lea", "Town", 5),
          ("Quist", "Per", "Harbour", 1), ("Winter", "Jo", "Town", 1)]


class Person(NamedTuple):
    number: str
    row: Row
    district: str
    weight: int


class Layout:
    """One layout of the register, with the expected voters and the options needed to read it."""

    def __init__(self, rng: random.Random, language: str) -> None:
        self.rng = rng
        self.words = HEADINGS[language].split("|")
        self.people = [Person(f"M-{i:03}", [f"M-{i:03}", last, first, district, str(weight)],
                              district, weight)
                       for i, (last, first, district, weight) in enumerate(PEOPLE, 1)]
        self.head: Row = list(self.words[:5])
        self.options: list[str] = []
        self.above: list[Row] = []
        self.below: list[Row] = []
        self.sheets: list[Sheet] = []
        self.needs_book = False
        self.gone = -1      # index of a listed person who may not vote
        self.done: list[str] = [language]

    def add_column(self, word: str, values: list[str], at: int | None = None) -> None:
        at = len(self.head) if at is None else at
        self.head.insert(at, word)
        for person, value in zip(self.people, values):
            person.row.insert(at, value)

    # Variations of the layout. Each is applied at most once.

    def other_columns(self) -> None:
        for i, values in ((5, ["Oak St"] * 8), (6, list("35791246")),
                          (7, [f"0{i}55 12{i}" for i in range(8)]),
                          (8, ["", "ill", "", "owes 20 €", "", "", "", ""])):
            self.add_column(self.words[i], values)

    def other_order(self) -> None:
        order = list(range(len(self.head)))
        street = self.words[5] in self.head
        self.rng.shuffle(order)
        if street:   # the house number follows the street
            house = self.head.index(self.words[5]) + 1
            order.remove(house)
            order.insert(order.index(house - 1) + 1, house)
        self.head = [self.head[i] for i in order]
        for person in self.people:
            person.row[:] = [person.row[i] for i in order]

    def title(self) -> None:
        self.above = [["Rowing club, members 2027"], []]

    def sums(self) -> None:
        row: Row = [""] * len(self.head)
        row[0] = "Total"
        self.below.append(row)

    def footer(self) -> None:
        self.below += [[], ["Printed 1.12.2026 by Ida"]]
        self.options += ["--leave-out", "unlike"]

    def active(self) -> None:
        self.add_column("Status", ["active"] * 8)

    def resigned(self) -> None:
        word = self.rng.choice(["verstorben", "resigned", "décédé", "overleden"])
        self.add_column("Status", ["active"] * 5 + [word] + ["active"] * 2)
        self.gone = 5
        self.options += ["--leave-out", f"Status={word}"]

    def struck(self) -> None:
        self.people[2].row[:] = [Cell(cell_of(c).value, "", "", True) for c in self.people[2].row]
        self.gone = 2
        self.options += ["--leave-out", "struck"]
        self.needs_book = True

    def letters(self) -> None:
        """Adds a one-cell heading row for each initial letter."""
        self.initials = True
        self.options += ["--leave-out", "unlike"]

    initials = False

    def two_sheets(self) -> None:
        self.split = [self.people[:4], self.people[4:]]
        self.needs_book = True

    split: list[list[Person]] = []

    def sheet_for_each_district(self) -> None:
        """Only the sheet's name gives the district."""
        at = self.head.index(self.words[3])
        del self.head[at]
        for person in self.people:
            del person.row[at]
        self.people.sort(key=lambda p: p.district)
        self.split = [[p for p in self.people if p.district == d] for d in ("Harbour", "Town")]
        self.names = ["Harbour", "Town"]
        self.needs_book = True

    names = ["2027", "2027 II"]

    def last_year(self) -> None:
        """Adds a sheet with the same people and headings."""
        self.sheets = [Sheet("2026", [[*self.head], *([*p.row] for p in self.people)])]
        self.options += ["--sheet", "2027"]
        self.needs_book = True

    def summary_first(self) -> None:
        self.sheets = [Sheet("Summary", [[self.words[3], "People"], ["Harbour", Cell("3", "3")],
                                         ["Town", Cell("5", "5")]])]
        self.needs_book = True

    def shown_by_format(self) -> None:
        at = self.head.index(self.words[0])
        for person in self.people:
            number = person.number[2:]
            person.row[at] = Cell(number.lstrip("0"), person.number, '"M-"000')
        self.needs_book = True

    def numbers_begin_anew(self) -> None:
        at, seen = self.head.index(self.words[0]), {"Harbour": 0, "Town": 0}
        for i, person in enumerate(self.people):
            seen[person.district] += 1
            person.row[at] = str(seen[person.district])
            self.people[i] = person._replace(number=f"{person.district} {seen[person.district]}")

    def no_weight(self) -> None:
        at = self.head.index(self.words[4])
        del self.head[at]
        for i, person in enumerate(self.people):
            del person.row[at]
            self.people[i] = person._replace(weight=1)
        self.options += ["--weight-column", "none"]

    def rows(self, people: list[Person]) -> list[Row]:
        rows: list[Row] = [*self.above, self.head]
        last = ""
        for person in people:
            initial = cell_of(person.row[self.head.index(self.words[1])]).value[0]
            if self.initials and initial != last:
                rows.append([initial])
            last = initial
            rows.append(person.row)
        return rows + self.below

    def write(self, path: str) -> str:
        parts = self.split or [self.people]
        sheets = self.sheets + [Sheet(name, self.rows(people))
                                for name, people in zip(self.names, parts)]
        kind = self.rng.choice(["xlsx", "ods"] if self.needs_book else
                               ["xlsx", "ods", "utf-8", "utf-16", "cp1252"])
        if kind in ("xlsx", "ods"):
            path += "." + kind
            (excel if kind == "xlsx" else libreoffice)(path, sheets)
        else:
            path += ".csv"
            if kind == "cp1252" and any("ł" in cell_of(c).value for c in self.head):
                kind = "utf-8"
            text(path, sheets, self.rng.choice(";,\t"), kind)
        return path

    def right(self) -> str:
        return "".join(f"{'h' if p.district == 'Harbour' else 't'} {p.weight} {p.number}\n"
                       for i, p in enumerate(self.people) if i != self.gone)


# HARMLESS variations must be accepted at once. ODD ones may be refused until an option is given.
HARMLESS = ["other_columns", "title", "sums", "active", "summary_first", "shown_by_format",
            "two_sheets", "numbers_begin_anew", "sheet_for_each_district"]
ODD = ["footer", "resigned", "struck", "letters", "no_weight", "last_year"]
SHEETS = {"two_sheets", "sheet_for_each_district", "summary_first", "last_year"}
CLASH = [{"shown_by_format", "numbers_begin_anew"}, {"active", "resigned"},
         *({one, other} for one in SHEETS for other in SHEETS - {one}),
         *({"two_sheets", kind} for kind in ("numbers_begin_anew", "footer", "sums", "letters")),
         *({"sheet_for_each_district", kind} for kind in (
             "numbers_begin_anew", "footer", "sums", "letters", "struck", "resigned")),
         *({"last_year", kind} for kind in HARMLESS + ODD if kind != "last_year")]


def make(rng: random.Random, number: int) -> Layout:
    """Cycles through the languages and variations; everything else is random."""
    shape = Layout(rng, list(HEADINGS)[number % len(HEADINGS)])
    kinds = HARMLESS + ODD
    chosen = [kinds[number % len(kinds)], *rng.sample(HARMLESS, rng.randint(0, 2))]
    for kind in chosen:
        if kind in shape.done or any(kind in pair and pair & set(shape.done) for pair in CLASH):
            continue
        getattr(shape, kind)()
        shape.done.append(kind)
    if rng.random() < 0.5 and "letters" not in shape.done and "sums" not in shape.done:
        shape.other_order()
        shape.done.append("other_order")
    return shape


def check(folder: str, officer: str, manifest: str, count: int, seed: int) -> int:
    failed = asked = 0
    for number in range(count):
        shape = make(random.Random(f"{seed} {number}"), number)
        path, out = shape.write(f"{folder}/shape-{number}"), f"{folder}/shape-{number}.voters"

        def run(*options: str) -> tuple[int, str, str]:
            p = subprocess.run([officer, "check-voters", "-m", manifest, "-o", out, "--too-few",
                                "--revealing-weights",
                                *options, path],
                               stdin=subprocess.DEVNULL, capture_output=True, text=True,
                               check=False)
            if "(windows-1252)" in p.stderr and "--encoding" not in options:
                return run("--encoding", "windows-1252", *options)
            if p.returncode != 0:
                return p.returncode, "", p.stdout + p.stderr
            return 0, read_text(out), p.stdout + p.stderr

        code, voters, output = run()
        is_right = code == 0 and voters == shape.right()
        if shape.options and not (is_right and "unlike" in shape.options):
            asked += 1
            is_right = code == 65 and shape.options[0] in output
            if is_right:
                code, voters, output = run(*shape.options)
                is_right = code == 0 and voters == shape.right()
        if not is_right:
            failed += 1
            print(f"[  FAILED  ] {path}: {' '.join(shape.done)} SEED={seed}\n{output}\n{voters}\n"
                  f"expected, with {shape.options}:\n{shape.right()}")
    print(f"{count} registers, {asked} with a question, {failed} misread")
    return int(failed > 0)


if __name__ == "__main__":
    if len(sys.argv) == 3:
        everybody = many(int(sys.argv[2]))
        excel(sys.argv[1] + "/excel.xlsx", everybody)
        libreoffice(sys.argv[1] + "/libreoffice.ods", everybody)
        text(sys.argv[1] + "/german.csv", everybody)
    else:
        sys.exit(check(sys.argv[1], sys.argv[2], sys.argv[3], int(sys.argv[4]),
                       int(sys.argv[5])))
