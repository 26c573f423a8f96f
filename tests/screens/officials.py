"""
officials.py FOLDER: makes the manual's screenshots of the officials' and observers' screens, from
an election with `kalpis new` and `kalpis join`. Its unnamed cards and its checklist go into
FOLDER/../papers. `make pictures` runs it.
"""
import re
import subprocess
import sys

from testlib import run_cases
from testlib.polls.hall_election import Hall
from testlib.polls.joined_desk import Desk
from testlib.screen import Screen, picture
from network import enter, run


class PhotographedDesk(Desk):
    def print_cards(self):
        answer = super().print_cards()
        for name, source in ("bag", "SECRET-voting-cards"), ("checklist", "checklist"):
            subprocess.run(["pdftoppm", "-png", "-gray", "-singlefile", "-r", "72",
                            f"{self.folder}/{source}.pdf", f"{sys.argv[1]}/../papers/{name}"],
                           check=True)
        return answer


def shoot(person, name, pattern, *words):
    """Runs a command in a full-screen terminal on the person's computer."""
    command = [word.replace("LC_ALL=C", "LC_ALL=C.UTF-8")
               for word in person.computer.command(*words, term="xterm-256color")]
    with Screen(command) as screen:
        screen.shows(f"(?s){pattern}")
        screen.pause(0.5)
        picture(screen.cells()).quantize(256).save(f"{sys.argv[1]}/{name}.png", optimize=True)
        screen.press(b"\x03")
        screen.wait()


def shoot_window(person, name, pattern):
    person.type("quit")
    person.exit_code()
    shoot(person, name, pattern, "join")
    person.join()


def before_the_vote(town):
    PhotographedDesk(town, "30")
    town.begin("--spare", town.organiser.red)
    lines = {person: town.invitation(person.name) for person in town.people[2:]}
    town.invite(town.trustees[1])
    town.organiser.sees(r"Reyes \(trustee\): is connected")
    shoot_window(town.organiser, "inviting", "● Tomás Reyes.*Invitations.*help")
    for person, line in lines.items():
        person.join(line)
    town.trustees[1].sees("type: open")
    shoot_window(town.trustees[1], "opening",
                 "(voting machine +is connected.*){2}goes on even if.*type: open")


def during_the_vote(town):
    town.open_polls()
    town.vote(12)
    tomas = town.trustees[1]
    address = re.findall(r"observers: (\S+)", tomas.screen)[-1]
    shoot(town.person("An observer"), "watch", "4 of 4 nodes agree", "watch", address,
          "--fingerprint", tomas.fingerprint())
    shoot_window(tomas, "voting", "12 votes.*goes on even if.*help")


def after_the_count(town):
    for trustee in town.trustees[:3]:
        trustee.type("close")
    town.check_result(town.organiser)
    computer = town.organiser.computer   # its screen shows paths, which should look ordinary
    run(*computer.inside(), "sh", "-ec",
        'mount -t tmpfs home /home; mount --mkdir --bind "$0" /home/anna', computer.home)
    computer.home = "/home/anna"
    shoot_window(town.organiser, "result", "is elected.*help")


enter("the pictures of an election over a network")
sys.exit(run_cases(Hall, [before_the_vote, during_the_vote, after_the_count]))
