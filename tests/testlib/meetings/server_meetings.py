"""
server_meetings.py: a chair who uses the API of a Kalpis server, and members who use its gateway.
"""
import contextlib
import glob

from testlib import expect, read
from testlib.meetings import hall   # casts ballots with the voting page's code


def descendants(pid):
    for path in glob.glob(f"/proc/{pid}/task/*/children"):
        with contextlib.suppress(OSError):
            for child in read(path).split():
                yield int(child)
                yield from descendants(int(child))


def member_list(names):
    """The last member has no address."""
    rows = [f"{name},{name.lower().replace(' ', '.')}@example.org\n" for name in names[:-1]]
    return ("Name,Email\n" + "".join(rows) + f"{names[-1]},\n").encode()


class Meeting:
    def __init__(self, organiser, title, members, minimum=3, **settings):
        """Most tests cast few ballots. With minimum=None, the meeting has the default."""
        settings |= {"minimum": minimum} if minimum else {}
        self.server, self.api = organiser.server, organiser.create("meeting")
        self.api.put("/draft", {"title": title, "holder": "server", **settings})
        self.api.put("/files/members", member_list(members))
        self.api.put("/findings", {"rows": [{"rows": [len(members) + 1], "choice": "keep"}]})
        self.members = members

    def view(self):
        return self.api.get()["meeting"]

    def settle(self):
        """Returns the chair's view, once the meeting is idle or needs a decision."""
        def settled():
            r = self.api.get(status=0)
            view = r["meeting"] if r.status == 200 and r["phase"] != "keys" else {"is_down": True}
            return "is_down" not in view and ("busy" not in view or "prompt" in view) and view
        return self.server.wait_for("the end of the order", settled)

    def order(self, order, **more):
        self.api.order(order, **more)
        return self.settle()

    def refuses(self, order, words, status=422, **more):
        before = self.view()
        what = self.api.order(order, status=status, **more)["what"]
        assert words in what, f"{order}: {words!r} is not in {what!r}"
        expect(self.view()["agenda"], before["agenda"], f"the agenda after a refused {order}")

    def answer(self, topic, **answer):
        prompt = self.settle()["prompt"]
        expect(prompt["topic"], topic, "the prompt")
        return self.order("answer", prompt=prompt["id"], **answer)

    def link(self, member):
        return self.api.get(f"/cards/{member}")["link"]

    def cast(self, ballots):
        """ballots: {link: options of the one open question}.  Returns the errors in that order."""
        return list(hall.cast([(link, [options]) for link, options in ballots.items()],
                              {"RUN": self.server.run}).values())

    def vote(self, ballots):
        """ballots: {member: options}.  Returns when the chair sees all of them."""
        before = self.settle()["vote"]["ballots"]
        errors = self.cast({self.link(member): options for member, options in ballots.items()})
        expect(errors, [None] * len(ballots), "the members' errors")
        self.server.wait_for("the turnout",
                             lambda: self.view()["vote"]["ballots"] == before + len(ballots))

    def open(self, question, **more):
        view = self.order("open", questions=[question], **more)
        assert "vote" in view, view["messages"]
        return view["vote"]["round"]

    def hold(self, question, ballots):
        number = self.open(question)
        self.vote(ballots)
        return self.order("close", round=number, confirmed=True)

    def question(self, number):
        return self.view()["agenda"][number - 1]

    def finish(self):
        self.api.order("finish")
        self.api.wait_phase("final")
        return self.api.get("/downloads/minutes.txt").body.decode()
