"""
partners.py: `make demo-partners`.  Four servers on localhost hold an election, and one of them is
lost with its disk while members vote.  The other three finish it.

The servers are the real ones, but their clock can be moved.  LOSE is the server to lose, from 1
(the election's home, and the default) to 4.  VOTERS may be set.
"""
import os
import re
import signal
import textwrap

from testlib import Partners, expect
from testlib.servers import coop   # the sample election of a housing co-operative
from testlib.servers.partner_elections import SharedElection

LOSE, VOTERS = int(os.environ.get("LOSE", 1)), int(os.environ.get("VOTERS", 12))
WITHDRAWN = 66   # the exit code if the question has been withdrawn meanwhile


def say(text, indent=""):
    print("\n" * (not indent) + textwrap.fill(text, 100, initial_indent=indent,
                                              subsequent_indent=indent), flush=True)


class Demo(SharedElection):
    def approve(self):
        for s in self.running():
            for question in s.questions():
                say(f"{s.host}$ kalpis server approve {question} --yes", "    ")
                output = s.operate("approve", question, "--yes", codes=(0, WITHDRAWN))
                if s is self.running()[0]:
                    for paragraph in re.split(" (?=OK )", output):
                        say(paragraph, "        ")
                self.approvals.append(s.host)

    def vote(self, count, through=None):
        super().vote(count, through)
        say(f"{self.ballots} of {VOTERS} members have a receipt.", "    ")


def hold_election(p):
    for s in p:
        say(f"{s.host}  {s.settings['server']['operator']}", "    ")
    say("An organiser on the first chooses the others as partners, and presses Start. The servers "
        "make the key together, and the members are mailed these addresses:")
    e = Demo(p, VOTERS, title=coop.TITLE, questions=coop.questions()[:1]).start().wait_open()
    for origin in e.origins.values():
        say(origin, "    ")
    say("Half of the members vote.")
    e.vote(VOTERS // 2)
    say(f"The server {p[LOSE - 1].host} is killed, and its disk is erased. The other members vote "
        "at the remaining addresses.")
    p[LOSE - 1].lose()
    e.vote(VOTERS - VOTERS // 2)
    say("The clock jumps to the closing time.")
    e.close()
    e.wait_reports()
    say("The servers wait a day for the lost one, and then ask their operators whether to count "
        "without it. They also ask about the clock's jump, which looks like a restored snapshot.")
    expect(e.count_attended(), True, "whether there is a result")
    say("Each remaining server publishes the result, and an observer verifies each archive.")
    contest, = e.check_result()["contests"]
    for s in e.running():
        say(e.origins[s] + "/result/", "    ")
    for name, counted in zip(coop.CANDIDATES, contest["options"]):
        say(f"{counted['votes']:4}  {name}", "    ")


def main():
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    say("Four servers start, and each operator lists the other three.")
    with Partners(4) as p:
        hold_election(p)
        say(f"All {VOTERS} ballots were counted, and the result equals the members' choices.")
        if os.isatty(0) and os.isatty(1):
            input("You can open the result links now. Press Enter to stop the servers. ")


if __name__ == "__main__":
    main()
