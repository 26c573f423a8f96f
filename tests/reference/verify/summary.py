"""Prints the result and the notes that accompany the verdict, in every format but the first."""
from . import declaration, hall, names, winners
from .notices import ALL, P_CANCELLED

NOTICES = ("", "correction", "withdrawal", "called off", "named")


def _announcements(audit, announced, kinds):
    for number, s in enumerate(announced, 1):
        contest = None if s.contest == ALL else audit.m.posts[s.contest]
        place = [contest.id] if contest else []
        place += [contest.options[s.option][0]] if contest and s.option != ALL else []
        yield " ".join((f"{number}, {kinds[s.kind]}", *place)) + ": " + \
            next(iter(s.texts.values()))


def _groups(audit):
    for g in audit.result():
        contest = next(c for c in audit.m.contests if c.id == g["contest"])
        yield f"\nResult: {names.title(audit, contest)}"
        yield f"{g['contest']}, {', '.join(g['units'])}: {g['ballots']} ballots, " \
              f"weight {g['weight']}" + ("" if g["fate"] == "published" else f", {g['fate']}")
        for place, line in enumerate(g["counts"]):
            what = contest.count if contest.count != "both" else \
                ("heads", "weight")[place // len(contest.slots)]
            name = names.option(audit, contest, line["option"])
            yield f"    {line['option']:<24} {line['count'] or 0:12} {what:<6}  {name}".rstrip()


def _notes(audit):
    state = audit.state
    if state.phase == P_CANCELLED:
        yield "cancelled" + (f"; followed by {state.successor.hex()}" if state.successor else "")
    for line in _announcements(audit, state.notices, NOTICES):
        yield f"notice {line}"
    recorded = [d for d in state.decisions if d.texts]   # without a hall's run-offs
    for line in _announcements(audit, recorded, winners.DECISIONS):
        yield f"decision {line}"
    for unit, changes in sorted(state.by_unit().items()):
        yield f"roll, {audit.m.units[unit][0]}: " + \
            ", ".join(f"{what} {count}" for what, count in changes.items())
    if audit.m.format >= 5:
        yield f"removed members: {len(state.removed)}"
        if audit.m.members_close:
            yield "paper ballots: {received} received, {entered} entered".format(**state.papers())
    yield f"late ballots: {state.late}"
    for kiosk, lost in sorted(state.lost().items()):
        yield f"kiosk {kiosk}: {lost} ballots are listed and not on the chain"
    for kiosk, closing in sorted(state.closings.items()):
        if closing.is_approved:
            yield f"kiosk {kiosk}: trustees signed its closing"


def show_result(audit):
    t = audit.turnout()
    print(f"\nturnout: {t['live']} of {t['voters']}; {t['replaced']} replaced, {t['tests']} tests")
    for line in (*_notes(audit), *(_groups(audit) if audit.state.counts is not None else ()),
                 *winners.lines(audit), *declaration.lines(audit), *hall.lines(audit)):
        print(line)
