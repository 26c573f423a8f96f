"""typed_ballot.py: an officer who enters a ballot in the USB workflow, or in a form."""
import json
import os
import re
import subprocess
import tempfile

from testlib import PROGRAMS, read
from testlib.counts import intent
from testlib.polls.desk import Place
from testlib.polls.registers import Sheet, excel

TRUSTEES = ["Ruth Okafor", "Tom Reyes", "Mina Sato", "Ola Nowak"]
PEOPLE = [["Part", "Name"], ["Officer", "Anna Lind"], ["Registrar", "Piet Vos"],
          *(["Trustee", name] for name in TRUSTEES), ["Voting machine", "Hall"]]


def officer(folder, answers):
    """Answers are tried before those about the officials."""
    usual = {"What is the election called?": "Club", "Your own name": "Anna Lind",
             "telephone number": "", "Who keeps the list": "me", "First trustee": TRUSTEES[0],
             "Next trustee": [*TRUSTEES[1:], ""], "run it themselves": "",
             "first voting machine": "Hall", "And the next one": "", "how many minutes": "",
             "If it is right": ""}
    return Place(tempfile.mkdtemp(dir=folder), PROGRAMS).person(
        "Anna Lind", "tally-officer", "stick",
        answers={**answers, **{k: v for k, v in usual.items() if k not in answers}})


def enter(who):
    """Answers until the election is on the drive.  Returns its definition."""
    who.visit(stop_at="When you have written them down")
    stored = read(who.place.stick, "kalpis", "people.kalpis").decode(errors="replace")
    return json.JSONDecoder().raw_decode(stored, stored.index('{\n  "format"'))[0]


def enter_by_command(who):
    """Gives the same answers to `tally-officer new`.  Returns the definition."""
    out = os.path.join(who.home, "definition.json")
    who.arguments = lambda: [who.command[0], "new", "--out", out]
    if who.visit() != 0:
        raise AssertionError(who.screen)
    return json.loads(read(out))


def write_form(folder, election, ballot, rules=None):
    """`ballot` and `rules` begin with their headings."""
    path = os.path.join(tempfile.mkdtemp(dir=folder), "form.xlsx")
    excel(path, [Sheet("Election", [["Question", "Your answer"], ["Name of the election", "Club"],
                                    *election]),
                 Sheet("Ballot", ballot), Sheet("People", PEOPLE),
                 *([Sheet("Rules", rules)] if rules else [])])
    return path


def run_new(form, *options):
    return subprocess.run([f"{PROGRAMS}/tally-officer", "new", "-F", form, "-o", f"{form}.json",
                           *options], env={**os.environ, "LC_ALL": "C"}, stdin=subprocess.DEVNULL,
                          capture_output=True, encoding="utf-8", check=False)


def define(form, *options):
    """Runs `tally-officer new` without a terminal.  Returns the definition or None, and what it
    said."""
    done = run_new(form, *options)
    said = " ".join((done.stdout + done.stderr).replace("\n    |", " ").split())
    return json.loads(read(f"{form}.json")) if done.returncode == 0 else None, said


# --- drawn ballots --------------------------------------------------------------------------------

WORDS = dict(zip(intent.LANGUAGES, zip(
    ("Post or motion", "Amt oder Antrag", "Cargo o moción", "Poste ou motion"),
    ("Same person as", "Dieselbe Person wie", "Misma persona que", "Même personne que"),
    ("post", "Amt", "Cargo", "poste"), ("motion", "Antrag", "mocion", "Motion"),
    ("abstention", "Enthaltung", "abstención", "abstention"),
    ("nobody", "niemand", "nadie", "personne"))))


def form(ballot, folder):
    kind, same, post_word, motion_word, abstention, nobody = WORDS[ballot.language]
    rows = [["Question", "Choose", "Name on the ballot", kind, same]]
    spelling = {}   # each person's first one
    for post in ballot.posts:
        head = [post.title, f"{'in order, ' * post.is_ranked}{post.seats}"]
        rows += [[*head, "", post_word]] * (not post.candidates)
        for i, (name, person) in enumerate(post.candidates.items()):
            said = spelling.get(person, nobody if spelling else "")
            rows.append([*(head if i == 0 else ["", ""]), name, post_word * (i == 0),
                         "" if said == name else said])
        spelling = {**{person: name for name, person in post.candidates.items()}, **spelling}
    for m in ballot.motions:
        marks = {m.yes: f"{motion_word}, {m.majority}{', all ballots' * m.abstentions_count}",
                 m.abstain: abstention}
        rows += [[m.title * (i == 0), "", name, marks.get(name, "")]
                 for i, name in enumerate(m.answers)]
    definition, said = define(write_form(folder, [
        ["One post each", "yes" if ballot.one_post else "no"],
        ["Unopposed candidates need a vote", "yes" if ballot.needs_vote else "no"]], rows))
    if not definition:
        raise AssertionError(said)
    return definition


def truthful_officer(ballot, folder):
    def same_person(who):
        name, title, earlier, earlier_title = re.findall(
            r'Is ([^"]*) \(for "([^"]*)"\) the same person as ([^"]*) \(for "([^"]*)"\)\?',
            " ".join(who.screen.split()))[-1]
        is_same = ballot.person(title, name) == ballot.person(earlier_title, earlier)
        return "different" if not is_same else \
            "" if "so, press" in " ".join(who.screen.split())[-60:] else "same"

    questions = [(p.title, list(p.candidates)) for p in ballot.posts]
    questions += [(m.title, m.answers) for m in ballot.motions]
    answers = {
        "What do you vote on?": questions[0][0],
        "What else do you vote on?": [title for title, _ in questions[1:]] + [""],
        "First name on the ballot": [names[0] if names else "" for _, names in questions],
        "Next name": [name for _, names in questions if names for name in (*names[1:], "")],
        "To let them choose": ["order" * p.is_ranked for p in ballot.posts
                               if len(p.candidates) > max(p.seats, 2)],
        "type compare": "", "may each voter choose": "", "the same person as": same_person,
        "stands for several posts": "one" if ballot.one_post else "several",
        "is unopposed": "vote" if ballot.needs_vote else "elect"}
    for p in ballot.posts:
        answers |= {f'Is "{p.title}" a post': "1", f'seats does "{p.title}"': str(p.seats),
                    f'majority does "{p.title}"': ""}
    for m in ballot.motions:
        answers |= {f'Is "{m.title}" a post': "2",
                    f'in favour of "{m.title}"': str(m.answers.index(m.yes) + 1),
                    f'against "{m.title}"': str(m.answers.index(m.no) + 1),
                    f'majority does "{m.title}"': str([*intent.MAJORITIES].index(m.majority) + 2),
                    f'count in "{m.title}"': "count" * m.abstentions_count}
    return officer(folder, answers)
