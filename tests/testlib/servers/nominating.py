"""nominating.py: members who use their links for nominations, and the organiser's decisions."""
import re

from testlib.servers.server_harness import Organiser

LINK = re.compile(r"http\S+#nominate=([0-9a-f-]+)")


class Nominator(Organiser):
    """Waits for a link to this address, in a mail that has these words."""

    def __init__(self, server, address, containing="#nominate="):
        text = server.wait_for(f"the link of {address}",
                               lambda: server.mailbox.texts(address, containing))[-1]
        self.link, token = LINK.search(text).group(0, 1)
        super().__init__(server, token, address)

    def page(self):
        return self.get("/nomination").json

    def act(self, action, status=None, **more):
        return self.post("/nomination", {"action": action, **more}, status=status)

    def upload(self, post, picture, status=None):
        return self.put(f"/nomination/photograph?post={post}", picture, status=status)


def nomination_of(election, member):
    return next(c for c in election.get("/nominations")["nominations"]
                if c["address"] == member.address)


def decide(election, member, decision, **more):
    found = nomination_of(election, member)
    return election.order("decide-nomination", **{
        "nomination": found["id"], "version": found["version"], "decision": decision, **more})


def on_ballot(election, question=0):
    return [(option["name"], option.get("statement", ""))
            for option in election.get()["draft"]["questions"][question]["options"]]
