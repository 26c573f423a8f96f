"""
Every output of one election, read back and compared with the plain count of plans.py.

The pictures (PNG) are the only output that is not read.  PROGRAMS may name another build's folder.
"""
import csv
import io
import json
import os
import re
import subprocess
import zipfile
from decimal import Decimal
from functools import cached_property
from html.parser import HTMLParser
from xml.etree import ElementTree

from testlib import BUILD, EFFORT, ROOT, read_text, write_file
from testlib.once import copy_shared
from testlib.counts import plans

PROGRAMS = os.environ.get("PROGRAMS", BUILD)
# For tests that read neither the PDF nor the pictures, which take most of the time of `publish`.
NO_DOCUMENTS = [] if EFFORT else ["--no-documents"]
ONE = 100000   # one vote, in STV's fixed-point arithmetic
MARKS = "[\u200e\u2068\u2069\u202a-\u202e]"   # Unicode's text direction marks
LABELS = {"elected": "elected", "level": "tied", "withdrawn": "withdrawn", "declined": "declined"}


class Mismatch(Exception):
    pass


def same(what, found, wanted):
    if found != wanted:
        raise Mismatch(f"{what}: {found!r} instead of {wanted!r}")


def squeeze(text):
    """Without spaces and direction marks, which wrapping and PDF readers change."""
    return re.sub(rf"\s|{MARKS}", "", text)


def contains(what, text, piece):
    if squeeze(piece) not in squeeze(text):
        raise Mismatch(f"{what} lacks {piece!r}:\n{text}")


def isolated(name):
    return f"\u200e\u2068{name}\u2069" if name in plans.HEBREW else name


class Page(HTMLParser):
    """texts[id]: the texts inside that element.  rows[id]: its table rows, as lists of cells."""
    EMPTY = {"meta", "link", "br", "img", "input"}

    def __init__(self, source):
        super().__init__()
        self.open, self.texts, self.rows = [], {}, {}
        self.feed(re.sub(r"(?s)<(script|style)>.*?</\1>", "", source))

    def ids(self):
        return [ident for _, ident in self.open if ident]

    def handle_starttag(self, tag, attrs):
        if tag not in self.EMPTY:
            self.open.append((tag, dict(attrs).get("id", "body" if tag == "body" else None)))
        for ident in self.ids() if tag == "tr" else []:
            self.rows.setdefault(ident, []).append([])

    def handle_endtag(self, tag):
        self.open.pop()

    def handle_data(self, data):
        text = " ".join(data.split())
        for ident in self.ids() if text else []:
            self.texts.setdefault(ident, []).append(text)
            if any(tag == "tr" for tag, _ in self.open):
                self.rows[ident][-1].append(text)


def workbook_rows(path):
    name = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
    with zipfile.ZipFile(path) as z:
        sheet = ElementTree.fromstring(z.read("xl/worksheets/sheet1.xml"))
    rows = [{re.match("[A-Z]+", c.get("r"))[0]: "".join(c.itertext()) for c in row}
            for row in sheet.iter(name + "row")]
    return [{head: row.get(column, "") for column, head in rows[0].items()} for row in rows[1:]]


class Election:
    """Runs a plan.  Each output is made when it is first read."""

    def __init__(self, plan, folder):
        self.plan, self.folder = plan, folder
        self.archive = os.path.join(folder, "election.kalpis")
        self.env = {**os.environ, "TZ": f"LOCAL{-plan['hours']:+d}", "LC_ALL": "C.UTF-8",
                    "XDG_STATE_HOME": folder}
        copy_shared(folder, plan, self.hold)
        self.fingerprint = read_text(folder, "fingerprint")

    @cached_property
    def terminal(self):
        return self.observe("verify", "--details")

    @cached_property
    def json(self):
        return json.loads(self.observe("verify", "--json"))

    @cached_property
    def core(self):
        return self.run(f"{PROGRAMS}/kalpis-verify", self.archive, self.fingerprint)

    @cached_property
    def rows(self):
        return list(csv.DictReader(io.StringIO(self.read("results.csv").lstrip("\ufeff"))))

    @cached_property
    def nist(self):
        return json.loads(self.read("results.json"))

    @cached_property
    def page(self):
        return Page(self.read("index.html"))

    @cached_property
    def wall(self):
        return Page(self.read("wall.html"))

    @cached_property
    def sheet(self):
        # -raw keeps the order in which the text is drawn, which within a line is left to right.
        return self.run("pdftotext", "-raw", self.path("result.pdf"), "-")

    def hold(self, folder):
        archive = os.path.join(folder, "election.kalpis")
        fingerprint = self.run(f"{BUILD}/tests/e2e/scripted", archive,
                               text=json.dumps(self.plan)).strip()
        write_file(os.path.join(folder, "fingerprint"), fingerprint)

    def publish(self, *options):
        self.observe("publish", os.path.join(self.folder, "page"), "--replace", *options)

    def run(self, *command, text=None):
        p = subprocess.run(command, input=text, env=self.env, capture_output=True,
                           encoding="utf-8", check=False)
        same(f"the exit code of {command} ({p.stdout}{p.stderr})", p.returncode, 0)
        return p.stdout

    def observe(self, command, *more):
        return self.run(f"{PROGRAMS}/voter-observer", command, self.archive, *more,
                        "--fingerprint", self.fingerprint)

    def path(self, name):
        if not os.path.exists(os.path.join(self.folder, "page")):
            self.publish()
        return os.path.join(self.folder, "page", name)

    def read(self, name):
        with open(self.path(name), encoding="utf-8", newline="") as f:
            return f.read()


class Expected:
    """One contest.  Rounds and places come from the JSON: test_ranked_count checks those."""

    def __init__(self, e, index):
        p = e.plan
        self.index, self.c = index, p["definition"]["contests"][index]
        self.id, self.title = self.c["id"], self.c["title"]["en"]
        self.names, self.standing = plans.names_of(p, self.c), plans.standing(p, self.c)
        self.is_counted = not plans.announced(p, "during", "called-off", self.c)
        self.rounds, self.places, self.quota = [], None, None
        self.votes = plans.votes_of(p, self.c) if self.is_counted else {}
        self.is_stv = self.is_counted and self.c.get("rule") == "stv"
        if self.is_stv:
            winners = self.by_rounds(self.own(e.json["rounds"]))
        elif self.is_counted and "rule" in self.c:
            winners = self.by_places(p, self.own(e.json["places"])["places"])
        else:
            winners = plans.by_votes(p, self.c) if self.is_counted else ([], [])
        self.status = plans.statuses(p, self.c, *winners)
        self.elected = sorted(o for o, s in self.status.items() if s == "elected")
        self.is_annulled = any(k == "annulled" and c in (None, self.id) and o is None
                               for k, c, o, _ in p["decisions"])

    def own(self, entries):
        return next(entry for entry in entries if entry["contest"] == self.id)

    def by_rounds(self, count):
        left, ballots = list(self.standing), sum(self.votes.values())
        for r in count["rounds"]:
            if r["from"] is not None and not r["surplus"]:
                left.remove(r["from"])
            votes = {o: Decimal(r["votes"][o]) / ONE for o in left}
            self.rounds.append({**votes, "(exhausted)": ballots - sum(votes.values())})
        if not self.rounds:
            return [], []
        self.quota = ballots // (self.c["seats"] + 1) + 1
        same("round 1", {o: self.rounds[0][o] for o in self.standing},
             {o: self.votes[o] for o in self.standing})
        same("the quota", count["quota"], self.quota * ONE)
        return [o for o in left
                if len(left) <= self.c["seats"] or self.rounds[-1][o] >= self.quota], []

    def by_places(self, p, places):
        same("who has a place", sorted(places), self.standing)
        self.places = places
        self.votes = {o: sum(q > places[o] for q in places.values()) if o in places else 0
                      for o in self.names}
        if not any(ranking for _, ranking in plans.cast(p, self.c)):
            return [], []
        return plans.seat({o: -place for o, place in places.items()}, self.c["seats"])


# --- one reader for each output ------------------------------------------------------------------

def check_json(e, x):
    parsed = x.own(e.json["contests"])
    options = {o["option"]: o for o in parsed["options"] if o["status"] != "unused"}
    same("JSON statuses", {o: v["status"] for o, v in options.items()}, x.status)
    same("JSON annulled", parsed["annulled"], x.is_annulled)
    if x.places is None:
        same("JSON votes", {o: v["votes"] for o, v in options.items() if "votes" in v}, x.votes)
    same("JSON exhausted", [Decimal(n) / ONE for n in parsed.get("exhausted", [])],
         [r["(exhausted)"] for r in x.rounds])
    for entry in e.json["outcome"] + e.json.get("rounds", []):
        if entry["contest"] == x.id:
            same("JSON elected", sorted(entry["elected"]), x.elected)


def check_table(e, x):
    rows = [r for r in e.rows if r["contest"] == x.id]
    same("CSV unused options", [r for r in rows if "Spare" in r["option_name"]], [])
    reported = {(r["option"], "not elected" if r["outcome"] == "out" else r["outcome"])
                for r in rows if r["outcome"]}
    if x.is_counted:
        same("CSV outcomes", reported,
             {pair for pair in x.status.items() if pair[1] != "undecided"})
    same("CSV winners", sorted(r["option"] for r in rows if r["outcome"] == "elected"), x.elected)
    for n, wanted in enumerate(x.rounds):
        same("CSV round", {r["option"]: Decimal(r["count"]) for r in rows
                           if r["by"] == f"round {n + 1}" and r["option"] in wanted}, wanted)
    if x.rounds:
        same("CSV quota", [Decimal(r["count"]) for r in rows if r["by"] == "quota"], [x.quota])
    elif x.places is not None:
        same("CSV places", {r["option"]: int(r["count"]) for r in rows
                            if r["by"] == "place" and r["count"]}, x.places)
    elif not x.is_stv:      # the total, if there is one, comes last
        same("CSV votes", {r["option"]: int(r["count"]) for r in rows
                           if r["option"] != "blank" and r["count"]}, x.votes)


def check_nist(e, x):
    election = e.nist["Election"][0]
    contest = election["Contest"][x.index]
    status = {c["@id"].split(".")[1]: c.get("PostElectionStatus") for c in election["Candidate"]
              if c["@id"].startswith(f"candidate-{x.id}.")}
    same("NIST candidates", status, {
        o: {"elected": "winner", "withdrawn": "withdrawn", "declined": "withdrawn"}.get(s)
        for o, s in x.status.items()})
    same("NIST seats", contest.get("NumberElected"), x.c.get("seats"))
    if "rule" in x.c:
        same("NIST method", contest.get("OtherVoteVariation", contest["VoteVariation"]),
             {"stv": "rcv"}.get(x.c["rule"], x.c["rule"]))
    counts = {s["@id"].split(".", 1)[1].replace(".exhausted", "(exhausted)"): s["VoteCounts"]
              for s in contest["ContestSelection"]}
    for n, wanted in enumerate(x.rounds):
        same("NIST round", {o: Decimal(str(v["Count"])) for o in wanted for v in counts[o]
                            if v["Round"] == n + 1}, wanted)
    if not x.is_stv:
        same("NIST counts", {o: v[0]["Count"] for o, v in counts.items() if o and v},
             x.votes if x.places is None else x.places)


def check_core(e, x):
    lines = [line.split(" ", 2) for line in e.core.splitlines() if f" contest={x.id} " in line]
    same("kalpis-verify outcomes", [rest for word, _, rest in lines if word == "outcome" and
                                    not rest.endswith(" unused")],
         [f"option={o} {s}" for o, s in x.status.items() if s != "undecided"])
    for n, wanted in enumerate(x.rounds):
        for o, votes in wanted.items():
            contains("kalpis-verify", e.core, f"round={n + 1} option={o} {votes:.5f}")
    counts = [rest.split()[1:] for word, _, rest in lines if word in ("votes", "weight")]
    same("kalpis-verify counts", [int(n) for _, n in counts],
         [c["count"] for g in e.json["result"] if g["contest"] == x.id for c in g["counts"]])


def figure(x, n):
    """Formats a number as the outputs show it."""
    return f"{n:.5f}" if any(v % 1 for r in x.rounds for v in r.values()) else f"{n:.0f}"


def round_figures(x):
    """(name, its figure in each round) for the rows of the table of rounds."""
    has_exhausted = x.rounds and x.rounds[-1]["(exhausted)"] > 0
    names = {**{o: x.names[o] for o in x.standing},
             **({"(exhausted)": "Exhausted"} if has_exhausted else {})}
    return [(name, [figure(x, r[o]) for r in x.rounds if o in r]) for o, name in names.items()]


def check_headline(e, x):
    """The page's headline names the winners; wall display, PDF and terminal repeat it."""
    headline = "".join(e.page.texts[f"h-c{x.index}"])
    winners = headline.split(". ")[0]       # a tie may follow
    named = sorted(o for o, name in x.names.items() if isolated(name) in winners)
    is_elected = re.search("(?<!Nobody) (is|are) elected", headline) is not None
    same(f"winners in {headline!r}", is_elected, bool(x.elected))
    if x.elected:
        same(f"names in {headline!r}", [o for o in named if o in x.elected], named)
        same(f"names in {headline!r}", len(named), len(x.elected))
    same(f"annulment in {headline!r}", "annulled" in headline, x.is_annulled and x.is_counted)
    wall = e.wall.texts["body"]
    same("the wall", wall[wall.index(x.title) + 1], headline)
    contains("the sheet", e.sheet, x.title + headline)
    ending = e.terminal[e.terminal.index("\noutcome: "):].replace("\n    | ", " ")
    contains("the terminal", ending, f"outcome: {x.title}: {headline}")
    for o in x.elected:
        contains("the end of the terminal", ending, x.names[o])
        contains("the wall", "".join(wall), x.names[o])


def check_chart(e, x, option, row):
    """Under Gregory's rule, votes grow until the option wins or is out, so the most decided."""
    votes = max(r.get(option, 0) for r in x.rounds)
    same(f"the chart's row {row} for {votes} votes",
         (abs(float(row[-1]) - float(votes)) < .00501, len(row[-1].partition(".")[2]) <= 2),
         (True, True))
    contains("the sheet", re.sub(r"\([a-z\s]+\)", "", e.sheet), x.names[option] + row[-1])


def check_page_and_sheet(e, x):
    rows = e.page.rows.get(f"c{x.index}", [])
    has_chart = len(x.rounds) > 1
    for o in x.standing if has_chart else []:
        check_chart(e, x, o, next(row for row in rows if row[:1] == [isolated(x.names[o])]))
    for o, votes in x.votes.items():
        row = [row for row in rows if row[:1] == [isolated(x.names[o])]][
            has_chart and o in x.standing]
        label = LABELS.get(x.status[o], "annulled" * (x.status[o] == "annulled" and
                                                      not x.is_annulled))
        cells = [cell.replace(" after a tie", "") for cell in row[1:] if "%" not in cell]
        same(f"the page's row {row}", cells, [label] * bool(label) + [str(votes)])
        if not has_chart:
            contains("the sheet", e.sheet, f"{x.names[o]} {f'({row[1]})' if label else ''} {votes}")
    for name, figures in round_figures(x) if has_chart else []:
        row = [row for row in rows if row[:1] == [isolated(name)]][-1]
        same("the page's rounds", [cell for cell in row[1:] if cell[0].isdigit()], figures)
        # A winner's label follows that round's figure. After three rounds, a new block may begin.
        contains("the sheet", e.sheet.replace("elected", ""), name + "".join(figures[:3]))
    if x.rounds:
        for what, text in ("page", "".join(e.page.texts[f"c{x.index}"])), ("sheet", e.sheet):
            contains(f"the {what}", text, f"The quota for a seat is {x.quota} vote")


def check_terminal(e, x):
    own = "".join(part for part in e.terminal.split("\ncontest: ") if part.startswith(x.title))
    rows = [(re.sub(MARKS, "", name), n)
            for name, n in re.findall(r"^    (\S.*?) +([\d.]+)$", own, re.M)]
    if x.is_stv:
        for name, figures in round_figures(x) if x.rounds else []:
            found = [n for other, n in rows if other == name]
            same("the terminal's rounds", found[-len(figures):], figures)
    else:
        first = dict(reversed(rows))    # the total comes first
        wanted = x.votes if x.places is None else x.places
        same("the terminal", {o: int(first[x.names[o]]) for o in wanted}, wanted)


def check_election(e):
    day = plans.date_of(e.plan)
    dates = {e.json["date"], e.nist["Election"][0]["EndDate"], *(r["date"] for r in e.rows)}
    same("dates for programs", dates, {day.isoformat()})
    voted = sum("ballot" in v for v in e.plan["voters"])
    turnout = f"{voted} of {len(e.plan['voters'])}"
    # A separate page for the signatures repeats the verdict, and each outcome with its decisions.
    sheet = "checks passed".join(e.sheet.split("checks passed")[:2])
    texts = {"terminal": e.terminal.replace("\n    | ", " "), "sheet": sheet,
             "page": "".join(e.page.texts["body"])}
    for what, text in texts.items():
        contains(f"the {what}", text, f"{day.day} {day:%B} {day.year}")
        contains(f"the {what}", text, turnout)
        same(f"notices in the {what}", len(re.findall(r"Correction:Note\d+\.", squeeze(text))),
             sum(n[0] == "correction" for n in e.plan["during"]))
        same(f"announcements in the {what}", squeeze(text).count("Seetheminutes."),
             sum("minutes" in n[3] for n in e.plan["during"] + e.plan["decisions"]))
    same("turnout for programs",
         {e.json["turnout"]["live"], e.nist["GpUnit"][0]["VotersParticipated"],
          *(int(r["voted"]) for r in e.rows if r["voted"])}, {voted})
    same("the workbook", workbook_rows(e.path("results.xlsx")), e.rows)
    same("the last line", e.terminal.splitlines()[-1].split(":")[0], "YES")


def check_script(e, script, expected):
    """The page's own verifier computes the same statuses, and accepts the page."""
    parsed = script.confirm(e.archive, e.fingerprint, e.path("index.html"))
    same("the script's statuses",
         [{o: s for o, s in zip(plans.IDS, status) if s != "unused"}
          for status in parsed["status"]],
         [x.status for x in expected])


class Script:
    """The page's verifier in Node.js, for one archive after another."""

    def __init__(self):
        self.p = subprocess.Popen(["node", f"{ROOT}/tests/e2e/outputs.mjs", f"{BUILD}/page"],
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")

    def ask(self, archive, fingerprint, page, **more):
        task = {"archive": archive, "fingerprint": fingerprint, "page": page, **more}
        print(json.dumps(task), file=self.p.stdin, flush=True)
        return json.loads(self.p.stdout.readline())

    def confirm(self, *args, **more):
        """The same for an honest page: raises Mismatch unless all of it is confirmed."""
        output = self.ask(*args, **more)
        same("the page's own check",
             [output[key] for key in ("verdict", "page", "differences", "unconfirmed")],
             ["yes", "agrees", [], []])
        return output

    def close(self):
        self.p.stdin.close()
        self.p.wait()


def check(e, script):
    """Raises Mismatch; returns what was expected of each contest."""
    expected = [Expected(e, i) for i in range(len(e.plan["definition"]["contests"]))]
    for x in expected:
        for one in (check_headline, check_json, check_table, check_nist, check_core,
                    check_page_and_sheet, check_terminal):
            one(e, x)
    check_election(e)
    check_script(e, script, expected)
    return expected
