"""
Draws small slates with decisions (docs/spec/slate.md), and compares how the three verifiers count
them. The cases have totals in place of encrypted ballots; ../counting/slate.c has their format.
"""
import json
import math
from collections import Counter
from types import SimpleNamespace

from testlib import BUILD, ROOT, report
from testlib.counts.ranked_count import ZEROS, ask
from verify import contests, manifest_slate, outcome, winners
from verify.notices import ALL, Announcement

PEOPLE = ("amara", "bruno", "chloe", "dmitri", "elena", "farid", "greta")
CONTESTS = ("president", "secretary", "committee")
METHODS = ("plurality", "approval", "points", "stv", "meek", "schulze", "borda")
CAUSES = ("too-few-candidates", "reopen", "cap", "too-few-votes")
FEATURES = (*METHODS, "uncontested", "weight", "both", "categories", "reopen", "no_further_places",
            "withheld", "no-quorum", "waits", "level", "lot", "won", "declined", "annulled",
            "second count", "third count", "motion", "changed by removals", "run-off", "depends")
RARE = ("changed through another post", "margin through another post")   # need 2,000 slates


def named(ident, key="name", **more):
    return {"id": ident, key: {"en": ident.capitalize()}, **more}


def draw_options(r, count):
    return [named(name, **({"person": name} if r.random() < 0.8 else {}))
            for name in r.sample(PEOPLE, count)]


def draw_contest(r, ident, method, number):
    options, seats = draw_options(r, r.randint(2, 5)), r.choice((1, 1, 2, 2, 3, 4))
    if r.random() < 0.03:
        options = [named("yes"), named("no")]
    c = named(ident, "title", options=options, seats=seats, count="heads", order="fixed",
              too_small="withhold")
    if r.random() < 0.12:
        c["quorum"] = r.choice((6, {"more_than": [1, 2]}))
    candidates, is_stv = [o["id"] for o in options], method in ("stv", "meek")
    may_reopen = number < 10 or not (method in ("approval", "points") or
                                     (method == "meek" and seats > 1))
    if r.random() < 0.45 and may_reopen:
        options.insert(r.randint(0, len(options)), named("reopening"))
        c["reopen"] = "reopening"
        if is_stv and (r.random() < 0.15 or (method == "meek" and seats > 1)):
            c["no_further_places"] = True
    if method in ("plurality", "approval", "points"):
        c.update(type="choose", min=1, max=1 if method == "plurality" else len(options), blank=True,
                 needed="most", tie="lot", count=r.choice(("heads", "heads", "weight", "both")))
        if c["count"] != "heads":
            c["weight_decimals"] = 0
        if method == "points":
            c.update(type="score", each_max=2)
        elif r.random() < (0.2 if number < 10 else 0.7):
            bases = ("votes", "ballots", "roll") + ("cards",) * (number >= 10)
            c.update(needed="half", needed_of=r.choice(bases))
    else:
        c.update(type="ranked", rule=method, ranks=len(options) - 1)
    if r.random() < 0.35 and c["count"] != "both" and "no_further_places" not in c:
        c["categories"] = [named("acme", options=candidates[:2], max=1)]
        if candidates[2:]:
            bound = "max" if is_stv or r.random() < 0.5 else "min"
            c["categories"].append(named("rest", options=candidates[2:], **{bound: 1}))
    return c


def draw_counts(r, c, weights, ballots):
    """The marks or rankings of the first `ballots` voters, and their totals."""
    n = len(c["options"])
    counts = {"roll": [len(weights), sum(weights)], "ballots": [ballots, sum(weights[:ballots])],
              "withdrawn": [i for i, o in enumerate(c["options"])
                            if o["id"] != "reopening" and r.random() < 0.04]}
    most = c.get("ranks") or c["max"]
    kinds = [r.sample(range(n), r.randint(r.random() > 0.05, most)) for _ in range(r.randint(1, 7))]
    orders = counts["marks"] = [(o[:1] + o)[:most] if "each_max" in c else o
                                for o in r.choices(kinds, k=ballots)]
    if c.get("rule") in ("stv", "meek"):
        return {**counts, "papers": [[k, *o] for o, k in Counter(map(tuple, orders)).items()]}
    if "rule" in c:
        return {**counts, "before": [[sum(i in o and j not in o[:o.index(i) + 1] for o in orders)
                                      for j in range(n)] for i in range(n)]}
    ways = {"heads": [[1] * ballots], "weight": [weights], "both": [[1] * ballots, weights]}
    return {**counts,
            "blank": [sum(w for w, o in zip(way, orders) if not o) for way in ways[c["count"]]],
            "votes": [[sum(w * o.count(i) for w, o in zip(way, orders)) for i in range(n)]
                      for way in ways[c["count"]]]}


def draw_decision(r, posts, contests):
    """Mostly one that takes effect."""
    def having(*statuses):
        return [(p, i) for p, post in posts.items() for i, s in enumerate(post["status"])
                if not statuses or s in statuses]

    tied, wholes = having("level"), [(p, ALL) for p in [*posts, ALL]]
    choices = [(8, "declined", having("elected")), (1, "declined", [(0, 0), (0, 1)]),
               (4, "declined", having()), (2, "annulled", having()), (0.5, "lot", having()),
               (0.4, "annulled", wholes)]
    if tied:
        choices += [(12, "lot", tied), (8, "lot", having("declined", "annulled") or tied),
                    (4, "declined", tied), (6, "annulled", tied)]
    losers = [(p, i) for p, i in having("not elected") if p in contests]
    if contests:
        choices += [(14, "run-off", losers), (6, "lot", losers),
                    (8, "run-off", [(p, i) for p, i in tied if p in contests])]
    _, kind, targets = r.choices(choices, [weight for weight, *_ in choices])[0]
    return [kind, *r.choice(targets)] if targets else ["other", ALL, ALL]


def draw(r, method):
    """Returns a case, in which most contests use this method, and the Python verifier's answers
    after the count and after each decision."""
    methods = [method if r.random() < 0.7 else r.choice(METHODS) for _ in range(r.randint(2, 3))]
    number = r.choice((8, 10))
    definition = {"format": number,
                  "contests": [draw_contest(r, *x, number) for x in zip(CONTESTS, methods)]}
    # Those that a run-off can name, but for their option to re-open, which it ignores.
    contests = [i for i, c in enumerate(definition["contests"])
                if number >= 10 and all(o["id"] != "yes" for o in c["options"])]
    if r.random() < 0.75:
        definition["if_declined"] = "count-again"
    for ident in ("treasurer", "auditors")[:r.choice((0, 0, 1, 2))]:
        before = {"before": r.choice(CONTESTS[:len(methods)])} if r.random() < 0.7 else {}
        definition.setdefault("uncontested", []).append(
            named(ident, "title", seats=2, options=draw_options(r, r.randint(0, 2)), **before))
    ballots = r.choice((2, 4, 5, 8, 12, 40))
    weights = r.choices((1, 1, 2, 3), k=ballots + 1)
    case = {"methods": methods, "definition": definition, "weights": weights, "decisions": [],
            "removed": r.choice((0, 0, ballots)),
            "counts": [draw_counts(r, c, weights, ballots) if r.random() < 0.97 else None
                       for c in definition["contests"]]}
    audit = Totals(case)
    steps = [in_python(audit)]
    for _ in range(r.randint(0, 4)):
        case["decisions"].append(draw_decision(r, steps[-1], contests))
        audit.decide(*case["decisions"][-1])
        steps.append(in_python(audit))
    return case, steps


class Totals:
    """Stands in for the Python verifier's Audit of a finished election."""

    def __init__(self, case):
        self.counts, self.traces, self.slate = case["counts"], {}, None
        m = self.m = SimpleNamespace(format=case["definition"].get("format", 8), id=ZEROS,
                                     languages=["en"], weights_accepted=True, has_hall=False,
                                     _every_language=dict)
        m.contests = [contests.read(m, c) for c in case["definition"]["contests"]]
        manifest_slate.read(m, case["definition"])
        voters = [SimpleNamespace(index=i, weight=w) for i, w in enumerate(case["weights"])]
        removed = [SimpleNamespace(index=-1, weight=1)] * case.get("removed", 0)
        self.state = SimpleNamespace(
            m=m, counts=(), decisions=[], live=range(len(voters) - 1), removed=removed,
            electorate=lambda _, at_opening=False: voters + removed * at_opening,
            lot_seed=lambda: ZEROS)

    def decide(self, kind, contest, option):
        self.state.decisions.append(
            Announcement(winners.DECISIONS.index(kind), contest, option, {}))
        self.slate = None

    def passed_over(self, number):
        x = number < len(self.counts) and self.counts[number]
        return set(x["withdrawn"] if x else ())

    def ballots_of(self, number):
        x = self.counts[number]
        return {tuple(order): n for n, *order in x["papers"]} if "papers" in x else \
            {(i, j): n for i, row in enumerate(x["before"]) for j, n in enumerate(row)}

    def result(self):
        def group(x):
            if x is None:
                return {"counts": []}
            sums = [n for blank, votes in zip(x.get("blank", [0]), x.get("votes", [[]]))
                    for n in (blank, *votes)]
            return {"ballots": x["ballots"][0], "weight": x["ballots"][1],
                    "counts": [{"count": n} for n in sums]}
        return [{"contest": c.id, **group(x)} for c, x in zip(self.m.contests, self.counts)]


def own_margin(audit, post):
    """How many altered ballots could swap the last winner and the first loser, or move one of the
    first across the votes needed. 0 is unknown, as for rankings, weights and further rules."""
    c, answer = post.c, post.outcome
    if c.is_ranked or c.rules or answer["kind"] != "decided" or len(answer["least"]) > 1:
        return 0
    group = next(g for g in audit.result() if g["contest"] == c.id)
    if c.count == "weight" and group["weight"] != group["ballots"]:
        return 0
    votes = sorted((x["count"] for i, x in enumerate(group["counts"][c.blank:])
                    if i not in post.left_out), reverse=True)
    needed, step = answer["least"][0], c.each_max
    gaps = [(v - needed + 1 if v >= needed else needed - v) / step for v in votes[:c.seats]]
    gaps += [max(votes[c.seats - 1] - v, 1) / (2 * step) for v in votes[c.seats:]]
    return math.ceil(min(gaps, default=0))


def margin(audit, index):
    """slate.md 3.5 and 3.6. The Python verifier reports no margins, so this is the test's own."""
    m, posts, linked = audit.m, winners.posts_of(audit), {index}
    for later in reversed(m.slate):
        if later in linked:
            linked.update(i for i in m.slate[:m.slate.index(later)]
                          if {*m.posts[i].persons.values()} & {*m.posts[later].persons.values()})
    if m.posts[index].is_uncontested or any(i not in posts or posts[i].counts > 1 for i in linked):
        return 0
    return min(own_margin(audit, posts[i]) for i in linked if not m.posts[i].is_uncontested)


def in_python(audit):
    """By index, the posts to which slate.md applies."""
    changed = winners.changed_by_removals(audit)

    def describe(post):
        vacant = outcome.vacancies(winners.limits_of(post.c), post.outcome)
        return {"kind": post.outcome["kind"], "counts": post.counts,
                "status": [f"won {post.other_post[i].index}" if i in post.other_post else
                           post.status(i) for i in range(len(post.c.options))],
                "vacant": [vacant.get(cause, 0) for cause in CAUSES],
                "waits_for": post.waits_for and post.waits_for.index,
                "changed": post.c.id in changed, "margin": margin(audit, post.index)}
    return {index: describe(post) for index, post in winners.posts_of(audit).items()}


def in_typescript(cases):
    return ask(["node", f"{ROOT}/tests/verifiers/slates.mjs", f"{BUILD}/page/core.mjs"], cases)


def in_c(cases):
    def describe(post):
        parts = [option.split("/") for option in post.pop("options")]
        return {**post, "status": [f"won {p[2]}" if p[2:] else p[0] for p in parts]}
    return [[list(map(describe, posts)) for posts in answer["steps"]]
            for answer in ask([f"{BUILD}/tests/counting/slate"], cases)]


def agrees(ours, theirs):
    """`theirs` is by C, which has no kind or vacant seats for an annulled or withheld post."""
    always = "status", "counts", "changed", "margin"
    keys = always if theirs["kind"] in ("annulled", None) else ours
    return all(ours[key] == theirs[key] for key in keys)


def in_all(case):
    audit = Totals(case)
    python = [in_python(audit)]
    for decision in case["decisions"]:
        audit.decide(*decision)
        python.append(in_python(audit))
    return ("C", in_c([case])[0]), ("Python", python), ("TypeScript", in_typescript([case])[0])


def check_margins():
    """slate.md 3.6. By themselves, the contests have the margins 2, 13, 16 and 19. The third
    depends on the first only through the second, and the fourth only on an uncontested post."""
    def contest(ident, *names):
        return named(ident, "title", seats=1, count="heads", order="fixed", too_small="withhold",
                     type="choose", min=1, max=1, blank=True, needed="most", tie="lot",
                     options=[named(name, person=name) for name in names])

    def counts(first):
        return {"roll": [41, 41], "ballots": [40, 40], "withdrawn": [], "blank": [0],
                "votes": [[first, 40 - first, 0]]}

    definition = {
        "if_declined": "count-again",
        "contests": [contest("first", *"abx"), contest("second", *"cdx"),
                     contest("third", *"efd"), contest("fourth", *"ghy")],
        "uncontested": [named("sole", "title", seats=1, options=[named("y", person="y")],
                              before="fourth")]}
    case = {"definition": definition, "weights": [1] * 41,
            "counts": [counts(votes) for votes in (22, 33, 36, 39)],
            "decisions": [["declined", 1, 0], ["declined", 4, 0]]}
    withheld = {**case, "counts": [None, *case["counts"][1:]], "decisions": []}
    for name, given, expected in (
            ("linked_posts", case, [[2, 2, 19], [0, 0, 19], [0, 0, 0]]),
            ("posts_after_a_withheld_one", withheld, [[0, 0, 19]])):
        for who, steps in in_all(given):
            found = [[posts[i]["margin"] for i in (1, 2, 3)] for posts in steps]
            report(f"{who}_finds_the_margins_of_{name}", found != expected and found)


def check_vacancy_after_lot():
    """outcomes.md 11.1. With `both`, only option 3 is tied, so a lot fills one of two seats."""
    counts = {"roll": [8, 15], "ballots": [7, 14], "withdrawn": [], "blank": [0, 0],
              "marks": [[2, 3], [2, 3], [3], [0, 1, 2, 3], [0, 1], [0, 1], [0, 1]],
              "votes": [[4, 4, 3, 4], [5, 5, 7, 10]]}
    options = [named(name, person=name) for name in PEOPLE[:4]]
    contest = named("committee", "title", seats=2, count="both", weight_decimals=0, order="fixed",
                    too_small="withhold", type="choose", min=1, max=4, blank=True, needed="most",
                    tie="lot", options=options)
    with_reopen = {**contest, "reopen": "reopening",
                   "options": [*options[:2], named("reopening"), options[3]]}
    for name, c, cause, decisions in (
            ("with_reopen", with_reopen, "reopen", [["lot", 0, 3]]),
            ("without_reopen", contest, "too-few-votes", [["lot", 0, 3]]),
            ("for_an_annulled_option", with_reopen, "reopen", [["annulled", 0, 3], ["lot", 0, 3]])):
        case = {"definition": {"contests": [c]}, "weights": [3, 3, 3, 1, 2, 1, 1, 1],
                "counts": [counts], "decisions": decisions}
        expected = [[0] * len(CAUSES)] * len(decisions) + [[int(x == cause) for x in CAUSES]]
        for who, steps in in_all(case):
            found = [posts[0]["vacant"] for posts in steps]
            report(f"{who}_reports_the_vacant_seat_after_a_lot_{name}", found != expected and found)


def features_of(case, steps):
    yield from case["methods"] + [*case["definition"]]
    yield None in case["counts"] and "withheld"
    for c in case["definition"]["contests"]:
        yield from (*c, c["count"], any(o["id"] == "yes" for o in c["options"]) and "motion")
    for index, post in (x for posts in steps for x in enumerate(posts)):
        yield from (post["kind"], post["waits_for"] is not None and "waits")
        yield from ("second count", "third count")[:post["counts"] - 1]
        yield post["changed"] and "changed by removals"
        c = (case["definition"]["contests"] + [{}] * 2)[index]
        if post["changed"] and "quorum" not in c and c.get("needed_of") != "roll":
            yield "changed through another post"
        if post["margin"] and any(s.startswith("won") for s in post["status"]):
            yield "margin through another post"
        yield from (status.split()[0] for status in post["status"])
        yield from (kind for i, status in enumerate(post["status"]) for kind in ("lot", "run-off")
                    if status == "elected" and [kind, index, i] in case["decisions"])


def check_slates(r, count):
    cases, python = zip(*(draw(r, METHODS[i % len(METHODS)]) for i in range(count)))
    by_c = in_c(cases)
    typescript = [[dict(enumerate(posts)) for posts in steps] for steps in in_typescript(cases)]
    for who, answers in ("Python", python), ("TypeScript", typescript):
        wrong = [json.dumps([case, step, index, post, theirs[index]])
                 for case, *both in zip(cases, answers, by_c, strict=True)
                 for step, (ours, theirs) in enumerate(zip(*both, strict=True))
                 for index, post in ours.items() if not agrees(post, theirs[index])]
        report(f"{who}_agrees_with_C_on_{count}_slates",
               wrong and [f"{len(wrong)} posts differ", min(wrong, key=len)])
    seen = Counter(name for x in zip(cases, by_c) for name in set(features_of(*x)))
    print("slates with:", ", ".join(f"{name} {seen[name]}" for name in FEATURES + RARE))
    report("the_slates_cover_every_feature",
           [name for name in FEATURES + RARE * (count >= 2000) if not seen[name]])
