"""
Outcome cases for test_outcome and full_outcomes: hand-worked and random ones, the three
implementations that decide them, and a naive counter that does not use the allocation procedure.
"""
import json
from fractions import Fraction
from itertools import groupby

from testlib import ROOT, report
from testlib.counts.ranked_count import BUILD, ask
from verify import outcome

METHODS = ("dhondt", "sainte-lague", "hare")


def case(votes, seats, **more):
    """A contest in which the most votes win."""
    ballots = max(votes)
    return {"needed": "most", "of": "votes", "seats": seats, "quorum": 0, "ballots": ballots,
            "withdrawn": [False] * len(votes),
            "ways": [{"votes": votes, "valid": ballots, "ballots": ballots, "roll": ballots}],
            **more}


def places_case(places, seats, **more):
    """A contest that Schulze or Borda has put in order."""
    return {"needed": "most", "of": "votes", "seats": seats, "quorum": 0, "places": places,
            "withdrawn": [place == 0 for place in places], **more}


def apportion(method, lists, first_divisor=10, threshold=0, sizes=None):
    """lists: how many closed lists there are, or the candidates of each."""
    how = {"method": method, "first_divisor": first_divisor, "threshold": threshold}
    if isinstance(lists, int):
        return {**how, "sizes": sizes or [None] * lists}
    return {**how, "sizes": sizes or [None] * len(lists), "lists": lists}


def by_python(c):
    return outcome.from_votes(c) if "ways" in c else outcome.from_places(c, c["places"])


def decide_all(cases, build=BUILD):
    """{implementation: answers}."""
    return {"C": ask([f"{build}/tests/e2e/outcome"], cases),
            "Python": [by_python(c) for c in cases],
            "TypeScript": ask(["node", f"{ROOT}/tests/counting/outcome.mjs",
                               f"{build}/page/core.mjs"], cases)}


# --- a naive counter, for comparison ------------------------------------------------------------

def is_allowed(c, chosen, eligible):
    """Can these be elected together, and still leave every minimum its seats?"""
    chosen, missing = set(chosen), 0
    for category in c.get("categories", ()):
        members = set(category["options"])
        if len(chosen & members) > category.get("max", len(members)):
            return False
        missing += len(sorted(members & eligible - chosen)[
            :max(0, category.get("min", 0) - len(chosen & members))])
    return len(chosen) + missing <= c["seats"]


def is_affordable(c, chosen):
    return "budget" not in c or \
        sum(c["budget"]["costs"][i] for i in chosen) <= c["budget"]["amount"]


def walk_down(c, votes, needed):
    """Goes once down the table of votes, as a clerk would.  The elected and the tied."""
    eligible = {i for i, n in enumerate(votes) if n >= needed and not c["withdrawn"][i]}
    chosen = []
    for _, equal in groupby(sorted(eligible, key=lambda i: -votes[i]), key=votes.__getitem__):
        equal = [i for i in equal if is_allowed(c, chosen + [i], eligible)]
        affordable = [i for i in equal if is_affordable(c, chosen + [i])]
        if c.get("budget", {}).get("overrun") != "stop":
            equal = affordable
        if not (is_allowed(c, chosen + equal, eligible) and is_affordable(c, chosen + equal)):
            return set(chosen), set(equal if affordable else ())
        chosen += equal
    return set(chosen), set()


def votes_needed(c, way, base):
    """The smallest number of votes that is enough."""
    least = {"most": 0, "half": Fraction(way[base] + 1, 2),
             "two-thirds": Fraction(2 * way[base], 3),
             "three-quarters": Fraction(3 * way[base], 4)}[c["needed"]]
    return max(1, least, c.get("min_votes", 0) * 10 ** way.get("decimals", 0))


def plain_options(c, base):
    found = [walk_down(c, way["votes"], votes_needed(c, way, base)) for way in c["ways"]]
    elected = set.intersection(*(won for won, _ in found))
    return elected, set.intersection(*(won | tied for won, tied in found)) - elected


def plain_seats(c, sums, sizes):
    """Writes out the whole table of quotients, and takes the largest.  Seats and tied lists."""
    how, seats = c["apportion"], c["seats"]
    passing = [i for i, v in enumerate(sums)
               if v > 0 and Fraction(v, sum(sums)) >= Fraction(how["threshold"], 1000)]
    divisors = range(1, seats + 2) if how["method"] == "dhondt" else \
        [Fraction(how["first_divisor"], 10), *range(3, 2 * seats + 2, 2)]
    quota = Fraction(sum(sums[i] for i in passing), seats)
    table = sorted(((sums[i] / quota - k if how["method"] == "hare" else
                     Fraction(sums[i]) / divisors[k], i)
                    for i in passing for k in range(seats + 1)[:sizes[i]]), reverse=True)
    tied = []
    if len(table) > seats and table[seats - 1][0] == table[seats][0]:
        tied = sorted(i for claim, i in table if claim == table[seats][0])
        table = [row for row in table if row[0] > table[seats][0]]
    return [sum(i == k for _, k in table[:seats]) for i in range(len(sums))], tied


def plain_lists(c):
    """The elected, the tied, and the seats of each list."""
    how, votes, gone = c["apportion"], c["ways"][0]["votes"], c["withdrawn"]
    if "lists" not in how:
        won, tied = plain_seats(c, [0 if g else v for v, g in zip(votes, gone)], how["sizes"])
        return {i for i, n in enumerate(won) if n}, set(tied), won
    won, tied = plain_seats(
        c, [sum(votes[i] for i in names) for names in how["lists"]],
        [size and max(0, size - sum(gone[i] for i in names))
         for size, names in zip(how["sizes"], how["lists"])])
    orders = [sorted((i for i in names if not gone[i]), key=lambda i: (-votes[i], i))
              for names in how["lists"]]
    return ({i for order, n in zip(orders, won) for i in order[:n]},
            {i for k in tied for i in orders[k][won[k]:won[k] + 1]}, won)


def count_plainly(c):
    """The expected summary() of this case."""
    kind, seats = "decided", []
    if "places" in c:
        elected, tied = walk_down(c, [1000 - place for place in c["places"]], 1)
    elif "apportion" in c:
        elected, tied, seats = plain_lists(c)
    else:
        base = {"votes": "valid", "cards": "ballots"}.get(c["of"], c["of"])
        elected, tied = plain_options(c, base)
        if c["of"] == "cards" and plain_options(c, "roll") != (elected, tied):
            kind = "depends"
    if c.get("ballots", 0) < c["quorum"]:
        kind = "no-quorum"
    if kind != "decided":
        return kind, [], [], [0] * len(seats)
    return kind, sorted(elected), sorted(tied), seats


def summary(answer):
    return answer["kind"], answer["elected"], answer["level"], [x["seats"] for x in answer["lists"]]


# --- random cases --------------------------------------------------------------------------------

def random_way(r, options):
    """Random vote totals: often with many ties, and sometimes the largest possible."""
    largest = r.choice((3, 9, 40, 10**4, 2**36))
    votes = [r.randint(0, largest) for _ in range(options)]
    valid = max(votes + [r.randint(0, sum(votes))])
    ballots = valid + r.randint(0, 3)
    return {"votes": votes, "valid": valid, "ballots": ballots, "roll": ballots + r.randint(0, 9),
            "decimals": r.choice((0, 0, 0, 1))}


def random_categories(r, options, seats, may_have_min):
    free, left, out = r.sample(range(options), options), seats, []
    while may_have_min and free and r.random() < 0.6:
        size, least = r.randint(1, len(free)), r.randint(0, left)
        out.append({"options": sorted(free[:size]), "min": least,
                    **r.choice(({}, {"max": r.randint(least, seats)}))})
        free, left = free[size:], left - least
    for _ in range(r.randint(not out, 3) if free else 0):
        out.append({"options": sorted(r.sample(free, r.randint(1, len(free)))),
                    "max": r.randint(0, min(seats, 2))})
    return r.sample(out, len(out))


def random_apportion(r, options):
    lists = options
    if r.random() < 0.5:
        owner = [r.randrange(4) for _ in range(options)]
        lists = [[i for i in range(options) if owner[i] == k] for k in sorted(set(owner))]
    count = options if lists == options else len(lists)
    return apportion(r.choice(METHODS), lists, r.choice((10, 10, 12, 14, 29)),
                     r.choice((0, 0, 50, 250, 500)),
                     [r.choice((None, None, r.randint(1, 5))) for _ in range(count)])


def random_case(r):
    options = r.randint(1, 8)
    kind = r.choice(("plain", "categories", "places", "budget", "lists", "lists"))
    ways = [random_way(r, options) for _ in range(r.randint(1, 2) if kind == "plain" else 1)]
    c = {"needed": "most", "of": "votes", "seats": r.randint(1, options), "ways": ways,
         "quorum": r.choice((0, 0, 0, 5)), "ballots": ways[0]["ballots"],
         "withdrawn": [r.random() < 0.12 for _ in range(options)]}
    if kind == "lists":
        return {**c, "seats": r.randint(1, 12), "apportion": random_apportion(r, options)}
    if kind == "places":
        points = [None if gone else r.randint(0, 6) for gone in c["withdrawn"]]
        c = places_case([0 if p is None else 1 + sum((q or 0) > p for q in points) for p in points],
                        c["seats"])
    elif r.random() < 0.3:
        c["min_votes"] = r.randint(1, 5)
    if kind == "budget":
        unit = r.choice((1, 2 * 10**8))
        c["seats"] = r.choice((options, options, c["seats"]))
        c["budget"] = {"amount": unit * r.randint(1, 20), "overrun": r.choice(("skip", "stop")),
                       "costs": [unit * r.randint(1, 9) for _ in range(options)]}
    elif kind != "places":
        c["needed"] = r.choice(("most", "most", "half", "two-thirds", "three-quarters"))
        c["of"] = r.choice(("votes", "ballots", "cards", "roll"))
    if kind == "categories" or (kind != "plain" and r.random() < 0.5):
        c["categories"] = random_categories(r, options, c["seats"], kind != "budget")
    return c


def check_random(r, count):
    """The three implementations must agree fully, and with the naive counter on the seats."""
    wrong, reasons = {}, set()
    for start in range(0, count, 10000):
        cases = [random_case(r) for _ in range(min(10000, count - start))]
        parsed = decide_all(cases)
        reasons.update(reason.split()[0] for a in parsed["C"] for reason in a["reasons"])
        pairs = {who: zip(parsed[who], parsed["C"], strict=True)
                 for who in ("Python", "TypeScript")}
        pairs["a_plain_counter"] = zip(map(count_plainly, cases), map(summary, parsed["C"]))
        for who, answers in pairs.items():
            wrong.setdefault(who, [])
            wrong[who] += [(c, a, b) for c, (a, b) in zip(cases, answers, strict=True) if a != b]
    report("the_random_cases_reach_all_eleven_reasons", len(reasons) != 11)
    for who, differences in wrong.items():
        report(f"{who}_agrees_with_C_on_{count}_random_elections", differences)
        print(*map(json.dumps, differences[0] if differences else ()), sep="\n", end="")
