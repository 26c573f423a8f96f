"""An organiser who holds elections with given votes, and reads their results in the console."""
import os
import time

from testlib import expect, write_file
from testlib.browsers.organiser import Organiser
from testlib.servers.api_cases import wait_mail
from testlib.servers.web_people import VOTING_LINK, vote


class Secretary(Organiser):
    def look(self, state):
        if "SCREENS" in os.environ and not state.startswith("link"):
            self.browser.display(1280, "light", 900)
            height = self.browser.run("document.documentElement.scrollHeight")
            self.browser.display(1280, "light", 900 if "dialog" in state else height)
            write_file(os.path.join(os.environ["SCREENS"], state + ".png"), self.browser.picture())
        super().look(state)

    def show(self, e, screen):
        self.browser.visit(f"{self.server.console}/#/elections/{e.id}")
        self.follow_clock()
        self.browser.until(screen)

    def posts(self):
        return [" ".join(text.replace("\u2068", "").replace("\u2069", "").split())
                for text in self.each("#winners > div", "innerText")]


def soon(s):
    return time.strftime("%Y-%m-%dT%H:%M", time.gmtime(s.now() + 1800))


def hold(o, e, posts, number):
    """Starts the election, and casts these votes."""
    def ticks(votes, voter):
        chosen = [i for i, n in enumerate(votes.values()) for _ in range(n)][voter]
        return [int(i == chosen) for i in range(len(votes))]

    s, members = o.server, sum(next(iter(posts.values())).values())
    o.browser.leave()
    e.order("start")
    e.wait_phase("open")
    links = [VOTING_LINK.search(wait_mail(s, f"member{i + 1}@", "voting code:", number))[0]
             for i in range(members)]
    cast = vote([[link, [ticks(v, i) for v in posts.values()]] for i, link in enumerate(links)], 1)
    expect(sum("votes" in outcome for outcome in cast), members, "ballots")
    s.pass_minutes((e.get()["closes"] - s.now()) / 60 + 2)
    s.wait_for("the close", lambda: e.get()["phase"] != "open")
    s.pass_minutes(4)   # voting cannot end until five minutes after the close
    e.wait_phase("final")
    o.show(e, "result")
