"""
Ranked elections for test_ranked_count and full_ranked_count, random or read from files. They are
counted by the C, Python and TypeScript implementations, and by a naive counter in this file.
"""
import csv
import json
import os
import re
import subprocess
from collections import Counter
from hashlib import sha256

from testlib import BUILD, ROOT, read_text, report
from verify import ranked
from verify.count import RULES

ONE = 100000   # one vote, in STV's fixed-point arithmetic
ZEROS = bytes(32)   # stands for the election's id and public key, which seed the lots
NIXOS_WINNERS = {"cafkafk", "julienmalka", "k900", "philiptaron", "tomberek"}   # of 2025


# --- a naive counter, for comparison ------------------------------------------------------------

def drawn(case, stage, option):
    fields = (b"kalpis/v1/lot", ZEROS, ZEROS,
              *(n.to_bytes(4, "big") for n in (case["contest"], stage, option)))
    return sha256(b"".join(len(f).to_bytes(4, "big") + f for f in fields)).digest()


def orders(case):
    """One ranking per ballot, without withdrawn candidates."""
    gone = {o for o, is_out in enumerate(case["withdrawn"]) if is_out}
    for many, *order in case["papers"]:
        if case["ranks"]:
            order = ranked.ranking(order[0], len(case["withdrawn"]), case["ranks"])
        order = [o for o in order if o not in gone]
        for _ in range(many if order else 0):
            yield [ONE, order]


def count_plainly(case):
    """A literal, slow STV count. A ballot is its value and its remaining preferences, and counts
    for the first of them."""
    papers = list(orders(case))
    options, seats = range(len(case["withdrawn"])), case["seats"]
    running = [o for o in options if not case["withdrawn"][o]]
    quota = (len(papers) // (seats + 1) + 1) * ONE if papers else 0
    out = {"papers": len(papers), "quota": quota, "stages": []}
    winners, kept, history = [], {}, []
    source, surplus, by_lot = None, False, False
    while papers:
        votes = [kept.get(o, 0) + sum(v for v, order in papers if order and order[0] == o)
                 for o in options]
        history.append(votes)
        now = [o for o in running if votes[o] >= quota]
        if len(running) <= seats - len(winners):
            now = running
        winners += now
        running = [o for o in running if o not in now]
        out["stages"].append({"votes": votes, "lost": out["papers"] * ONE - sum(votes),
                              "from": source, "surplus": surplus, "lot": by_lot,
                              "elected": sorted(now)})
        if len(winners) == seats or not running:
            break
        rich = [o for o in winners if votes[o] > quota]   # winners with a surplus
        sign, those = (-1, rich) if rich else (1, running)
        source = min(those, key=lambda o: ([sign * h[o] for h in reversed(history)],
                                           drawn(case, len(history) + 1, o)))
        by_lot = sum([h[o] for h in history] == [h[source] for h in history] for o in those) > 1
        surplus = bool(rich)
        running = [o for o in running if o != source]
        moving = [p for p in papers if p[1] and p[1][0] == source]
        if surplus:
            kept[source] = quota
            for paper in moving:
                paper[0] = (votes[source] - quota) * paper[0] // votes[source]
        for paper in moving:
            paper[1] = [o for o in paper[1] if o in running]
    return out


def reach(before, standing, start, strength):
    """The candidates reachable through pairwise wins of at least this strength."""
    found, new = set(), {start}
    while new:
        found |= new
        new = {j for i in new for j in standing
               if before[i][j] >= strength and before[i][j] > before[j][i]} - found
    return found


def place_plainly(case):
    before, options = case["before"], range(len(case["withdrawn"]))
    standing = [o for o in options if not case["withdrawn"][o]]
    levels = sorted({n for row in before for n in row}, reverse=True)
    best = {(i, j): next((n for n in levels if j in reach(before, standing, i, n)), 0)
            for i in standing for j in standing}
    behind = {i: {j for j in standing if best[i, j] > best[j, i]} for i in standing}
    schulze, points = [0 for _ in options], {}
    while 0 in (schulze[o] for o in standing):
        left = [o for o in standing if schulze[o] == 0]
        for o in [o for o in left if not any(o in behind[other] for other in left)]:
            schulze[o] = 1 + len(standing) - len(left)
    for o in standing:
        points[o] = sum(before[o][j] - before[j][o] for j in standing)
    return {"schulze": schulze,
            "borda": [1 + sum(p > points[o] for p in points.values()) if o in points else 0
                      for o in options]}


# --- the three implementations ------------------------------------------------------------------

def by_reference(case):
    if "numbers" in case:
        order = ranked.decode(case["numbers"], case["options"], case["ranks"])
        return {"ranking": None} if order is None else \
            {"ranking": list(order), "numbers": case["numbers"]}
    gone = {o for o, is_out in enumerate(case["withdrawn"]) if is_out}
    if "before" in case:
        standing = [o for o in range(len(case["withdrawn"])) if o not in gone]
        found = (RULES[name].count(case["before"], standing) for name in ("schulze", "borda"))
        return dict(zip(("schulze", "borda"),
                        ([place.get(o, 0) for o in range(len(case["withdrawn"]))]
                         for place in found)))
    options, papers = len(case["withdrawn"]), Counter()
    for many, *order in case["papers"]:
        ranks = case["ranks"]
        papers[ranked.ranking(order[0], options, ranks) if ranks else tuple(order)] += many
    lot = (ZEROS, ZEROS, case["contest"])
    count = RULES["stv"].count(papers, options, case["seats"], gone, lot)
    keys = ("votes", "lost", "from", "surplus", "lot", "elected")
    return {"papers": count.papers, "quota": count.quota,
            "stages": [{key: stage[key] for key in keys} for stage in count.stages]}


def ask(program, cases):
    text = "".join(json.dumps(c) + "\n" for c in cases)
    result = subprocess.run(program, input=text, stdout=subprocess.PIPE, encoding="utf-8",
                            check=True)
    return [json.loads(line) for line in result.stdout.splitlines()]


def count_all(cases, in_python=by_reference):
    """{implementation: answers}."""
    return {"C": ask([f"{BUILD}/tests/e2e/ranked"], cases),
            "Python": [in_python(c) for c in cases],
            "TypeScript": ask(["node", f"{ROOT}/tests/e2e/ranked.mjs", f"{BUILD}/page/core.mjs"],
                              cases)}


# --- elections -----------------------------------------------------------------------------------

def stv_case(papers, options, seats, **more):
    return {"papers": papers, "withdrawn": [False] * options, "seats": seats, "ranks": 0,
            "contest": 0, **more}


def random_stv(r):
    """A small election, so that ties are common. Ballots are encoded rankings or plain lists."""
    options = r.randint(1, 6)
    ranks = r.choice((0, 0, *range(1, options + 1)))
    papers = []
    for _ in range(r.randint(0, 9)):
        order = r.sample(range(options), r.randint(0, options))
        of_number = r.randrange(ranked.size(options, ranks))
        papers.append([r.randint(0, r.choice((2, 5, 30))), *([of_number] if ranks else order)])
    return stv_case(papers, options, r.randint(1, options), ranks=ranks, contest=r.randint(0, 3),
                    withdrawn=[r.random() < 0.1 for _ in range(options)])


def random_pairs(r):
    options = r.randint(1, 7)
    before = [[r.randint(0, r.choice((3, 9, 1000))) if i != j else 0 for j in range(options)]
              for i in range(options)]
    return {"before": before, "withdrawn": [r.random() < 0.1 for _ in range(options)]}


def read_blt(path):
    """Reads an STV election in the BLT format. Returns the case and the candidates' names."""
    with open(path, encoding="utf-8-sig") as f:
        lines = [line for line in f.read().split("\n") if line.strip()]
    options, seats = map(int, lines[0].split()[:2])
    end = next(i for i, line in enumerate(lines[1:], 1) if line.split()[0] == "0")
    papers = [[int(line.split()[0]), *(int(o) - 1 for o in line.split()[1:-1])]
              for line in lines[1:end]]
    names = [re.split(r' ""| \(', re.sub(r"^# ALTERNATIVE NAME \d+: ", "", line).strip('"'))[0]
             for line in lines[end + 1:end + 1 + options]]
    return stv_case(papers, options, seats), [name.strip().lower() for name in names]


def official_stages(path):
    """Reads an official STV result, with the published totals of each stage."""
    case, names = read_blt(path + ".blt")
    parsed = json.loads(read_text(path + ".stages.json"))

    def parse(votes):
        whole, _, part = votes.partition(".")
        return int(whole) * ONE + int(part.ljust(5, "0") if part else 0)

    def figures(answer):
        """The parts of an answer that the official result also has."""
        out = [answer["papers"], answer["quota"], len(answer["stages"])]
        for stage, theirs in zip(answer["stages"], parsed["stages"]):
            out += [stage["votes"][names.index(name.lower())]
                    for name, votes in theirs["votes"].items() if votes is not None]
            out += [stage["lost"], {names[o] for o in stage["elected"]}]
        return out

    official = [parsed["valid_votes"], parse(parsed["quota"]), len(parsed["stages"])]
    for theirs in parsed["stages"]:
        official += [parse(votes) for votes in theirs["votes"].values() if votes is not None]
        official += [parse(theirs["non_transferable"]), {o.lower() for o in theirs["elected"]}]
    return case, figures, official


def official_places(path):
    with open(path + ".csv", encoding="utf-8") as f:
        names, *rows = csv.reader(f)
    ballots = [[None if v.lower().startswith("no") else int(v) for v in row] for row in rows if row]
    before = [[sum(b[i] is not None and b[j] is not None and b[i] < b[j] for b in ballots)
               for j in range(len(names))] for i in range(len(names))]
    official = read_text(path + ".places.txt").split()

    def figures(answer):
        return sorted(names, key=lambda name: answer["schulze"][names.index(name)])
    return {"before": before, "withdrawn": [False] * len(names)}, figures, official


def official_elections(folder):
    """{name: (case, function that extracts an answer's numbers, official numbers)}."""
    found = {}
    for name in sorted(os.listdir(folder)):
        path, end = os.path.splitext(os.path.join(folder, name))
        if end == ".blt":
            found[os.path.basename(path)] = official_stages(path)
        elif end == ".csv":
            found[os.path.basename(path)] = official_places(path)
    return found


# --- checks -------------------------------------------------------------------------------------

def check_official(folder):
    elections = official_elections(folder)
    output = count_all([case for case, _, _ in elections.values()])
    for i, (name, (_, figures, official)) in enumerate(elections.items()):
        for who, answers in output.items():
            ours = figures(answers[i])
            same = sum(a == b for a, b in zip(ours, official))
            wrong = ours != official
            report(f"{who}_counts_{name}_as_published: "
                   f"{same} of {len(official)} figures", wrong)


def check_random(r, cases):
    """The three implementations must agree with each other and with the naive counter."""
    some = [random_pairs(r) if i % 5 == 0 else random_stv(r) for i in range(cases)]
    parsed = count_all(some)
    parsed["a_plain_counter"] = [place_plainly(c) if "before" in c else count_plainly(c)
                                 for c in some]
    for who, answers in parsed.items():
        wrong = [i for i, (a, b) in enumerate(zip(answers, parsed["C"])) if a != b]
        report(f"{who}_counts_{cases}_elections_as_the_others",
               wrong or len(answers) != cases)
        if wrong:
            print(*map(json.dumps, (some[wrong[0]], answers[wrong[0]], parsed["C"][wrong[0]])),
                  sep="\n")
