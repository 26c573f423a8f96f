"""
hall.py: the meeting hall of `make demo-web`: an agenda to chair, and simulated members whose
ballots are listed for counting by hand.

The members hold the cards as if these had been printed, so they take their codes from the meeting's
folder.  They vote through the gateway.
"""
import atexit
import contextlib
import glob
import html
import json
import os
import random
import subprocess
import time

from testlib import EFFORT, ROOT, read_text

NAMES = """Hannah Abbott, Yusuf Aydin, Nora Bell, Farah Bose, Colin Byrne, Mei Chen, Derek Cole,
    Ivan Costa, Alice Dunn, Omar Eze, Paula Fischer, Tom Gale, Ines Gomez, Raj Gupta, Sara Holm,
    Ken Ito, Lucy Jones, Amir Khan, Eva Kowalski, Leo Lang, Jo Mensah, Rita Meyer, Sam Moore,
    Nina Novak, Peter Olsen, Zoe Park, Hugo Quinn, Lena Roth, Ben Silva, Amy Stone, Karl Vogel,
    Tina Walsh, Lea Winter, Max Young"""
MEMBERS = [name.strip() for name in NAMES.split(",")]
CARELESS = "Colin Byrne"   # has lost his card
USER = "Lea Winter"        # the hall leaves this card to whoever tries the demo
AGENDA = """Who shall chair the club?
- Nora Bell
- Ivan Costa
- Jo Mensah

Who shall sit on the board?
- Mei Chen
- Omar Eze
- Sara Holm
- Leo Lang
- Zoe Park
- Karl Vogel
- Tina Walsh
seats: 5

Shall the annual fee rise to 60 euros?
needed: two thirds

Where shall the summer outing go?
- The lake
- The coast
- The mountains
ballot: rank
"""
PAGE = """<!doctype html><html lang="en"><meta charset="utf-8"><title>Meeting hall</title>
<meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
<style>
:root { color-scheme: light dark; font: 1rem/1.45 system-ui, sans-serif; }
body { max-width: 52rem; margin: 0 auto; padding: 0 1rem 3rem; }
textarea { box-sizing: border-box; width: 100%%; } summary { cursor: pointer; padding: .5rem 0; }
td, th { padding: 0 1.5rem 0 0; text-align: start; vertical-align: top; }
</style>
<main><h1>Meeting hall</h1>
<p>You chair the annual meeting of a rowing club. <a href="%s" target="_blank">Open the console</a>,
log in with the link that arrives on <a href="/" target="_blank">the demo's first page</a>, and
choose "New meeting". Every member who is marked as here then votes as soon as you open a secret
ballot. In a show of hands, make up the figures.
<p><strong>You are Lea Winter, and nobody else votes with your card.</strong> To vote yourself, open
the link that is mailed to her (under "Mail to other people" on the first page), or type her card's
code on the shared tablet. Add your own vote to the ballots below. To keep the tie for the board,
vote for both Zoe Park and Karl Vogel, or for neither. Members whom you add during the meeting do
not vote by themselves either. Because the demo has no HTTPS, its pages warn of the connection and
call the meeting a rehearsal.
<h2>What happens this evening</h2>
<ul><li>Farah Bose and Max Young are not there when the meeting begins. Farah Bose arrives later.
<li>Yusuf Aydin is ill, and has given Hannah Abbott his proxy.
<li>Colin Byrne has lost his card, and votes as soon as you have replaced it.
<li>Omar Eze does not accept his election to the board. Everybody else accepts.
<li>A member proposes to amend the motion on the fee, from 60 to 50 euros.</ul>
<details><summary>The member list, to paste</summary>
<textarea id="members" rows="8" readonly aria-label="Member list">%s</textarea></details>
<details><summary>The agenda, to type or paste</summary>
<textarea id="agenda" rows="12" readonly aria-label="Agenda">%s</textarea></details>
<h2>Ballots to count by hand</h2>
<p>In a real meeting nobody sees these. Reload this page for the latest ones.%s</main>"""


class Voters:
    """A Node.js process that runs hall_voters.mjs with these options."""

    def __init__(self, env, *options):
        self.node = subprocess.Popen(
            ["node", "--single-threaded-gc", f"{ROOT}/tests/demo/hall_voters.mjs", *options],
            text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env={**os.environ, **env})
        self.node.stdout.readline()   # cases.mjs prints its seed first

    def errors(self, ballots):
        with contextlib.suppress(BrokenPipeError):
            print(json.dumps(ballots), file=self.node.stdin, flush=True)
        answers = (json.loads(line) for _, line in zip(ballots, self.node.stdout))
        errors = {answer["link"]: answer.get("error") for answer in answers}
        return {link: errors.get(link, "Node.js failed") for link, _ in ballots}

    def stop(self):
        self.node.kill()
        self.node.communicate()


# Starting Node.js costs more than a few ballots.  Without EFFORT, the last process is therefore
# kept for a caller with the same environment and network namespace.
_idle = {}


@atexit.register
def _stop_idle():
    with contextlib.suppress(KeyError):   # none is left
        while True:
            _idle.popitem()[1].stop()


def cast(ballots, env=None):
    """ballots: pairs of a link and its choices.  Returns each link's error, or None."""
    key = (repr(env), os.readlink("/proc/thread-self/ns/net"))
    voters = _idle.pop(key, None)
    if voters is None or voters.node.poll() is not None:
        voters = Voters(env or {})
    with contextlib.ExitStack() as stack:
        stack.callback(voters.stop)
        errors = voters.errors(ballots)
        if not EFFORT:
            stack.pop_all()
            _stop_idle()
            if _idle.setdefault(key, voters) is not voters:   # another thread was faster
                voters.stop()
    return errors


def choose(question, k):
    """The k-th ballot.  Three candidates need a run-off, and the last of several seats is tied."""
    names, seats = len(question["names"]), question["seats"]
    if question["is_motion"]:
        return [] if k % 10 == 9 else [int(k % 4 == 3)]   # some abstain; 0 is Yes, 1 is No
    if question["is_ranked"]:
        return random.Random(k).sample(range(names), names)
    if seats == 1:
        return [] if k == 12 else [(0, 1, 0, 1, 0, 1, 0, 1, 0)[k % 9] if names == 2 else
                                   (0, 1, 2, 0, 1, 0, 2, 1, 0)[k % 9]]
    leaders = [name for name in range(seats - 1) if k % (name + 4) != 1]
    last = seats - 1 + k % 2 if k < 20 else seats + 1 if k < 26 else names
    return leaders + [last] * (last < names)


class Round:
    def __init__(self, origin, questions):
        self.origin, self.questions = origin, questions
        self.ballots, self.failures = {}, {}   # by card; by code

    def describe(self, members):
        rows = []
        for card, choices in sorted(self.ballots.items()):
            cells = [(" > " if q["is_ranked"] else ", ").join(
                (("Yes", "No") if q["is_motion"] else q["names"])[name] for name in chosen) or
                "Abstains" for q, chosen in zip(self.questions, choices)]
            rows.append("<tr>" + "".join(f"<td>{html.escape(cell)}"
                                         for cell in [members[card]["name"], *cells]))
        title = html.escape(" / ".join(q["text"] for q in self.questions))
        return (f"<details><summary>{title} ({len(rows)} ballots)</summary><table>"
                f"<tr><th>Member<th>Ballot{''.join(rows)}</table></details>")


class Hall:
    """Call play() in a thread of its own."""

    def __init__(self, server):
        self.server, self.rounds, self.first_codes, self.members = server, {}, {}, {}

    def play(self):
        while True:
            for path in glob.glob(os.path.join(self.server.home, "elections/*/chair/view")):
                try:
                    self.attend(os.path.dirname(os.path.dirname(path)))
                except FileNotFoundError:
                    pass   # the meeting has no cards yet, or has ended
            time.sleep(0.5)

    def attend(self, folder):
        meeting = json.loads(read_text(folder, "chair", "view"))["meeting"]
        codes = read_text(folder, "codes").split()
        first = self.first_codes.setdefault(folder, codes[:len(meeting["members"])])
        vote, self.members[folder] = meeting.get("vote"), meeting["members"]
        if vote is None or vote["is_closed"] or "busy" in meeting:
            return
        origin = json.loads(read_text(folder, "gateway", "manifest.json"))["remote"]["gateways"][0]
        now = self.rounds.setdefault((folder, vote["round"]), Round(
            origin, [q for q in meeting["agenda"] if q["state"] == "open"]))
        cards = [card for card, (m, code) in enumerate(zip(meeting["members"], codes[:len(first)]))
                 if not m["is_absent"] and m["name"] != USER and card not in now.ballots and
                 now.failures.get(code, 0) < 3 and not (m["name"] == CARELESS and code in first)]
        choices = [[choose(q, len(now.ballots) + k) for q in now.questions]
                   for k in range(len(cards))]
        links = [f"{origin}/#{codes[card].replace('-', '')}.meeting" for card in cards]
        errors = cast(list(zip(links, choices))) if cards else {}
        for card, link, chosen in zip(cards, links, choices):
            if errors[link] is None:
                now.ballots[card] = chosen
            else:
                now.failures[codes[card]] = now.failures.get(codes[card], 0) + 1

    def page(self):
        members = "Name,Email\n" + "".join(
            f"{name},{name.lower().replace(' ', '.')}@example.org\n" for name in MEMBERS)
        rounds = "".join(r.describe(self.members[folder])
                         for (folder, _), r in list(self.rounds.items()))
        return PAGE % (self.server.console, members, AGENDA, rounds or "<p>None yet.")
