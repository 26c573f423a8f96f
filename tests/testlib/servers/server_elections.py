"""
server_elections.py: a ready-made draft, for tests of the server that are not about drafts.
"""
import time

CHAIR = {"kind": "people", "text": "Who shall chair?",
         "options": [{"name": name} for name in ("Ada", "Ben", "Cleo")]}


def member_list(prefix, count):
    return ("Number,Name,Email\n" + "".join(
        f"{i},Member {i},{prefix}{i}@example.org\n" for i in range(1, count + 1))).encode()


def prepare(organiser, title, members, days=14, **draft):
    """A draft that can be started.  The server holds the key unless `key` is given."""
    closes = time.strftime("%Y-%m-%dT%H:%M", time.gmtime(organiser.server.now() + days * 86400))
    e = organiser.create()
    e.put("/draft", {"title": title, "organisation": "Wend Valley Union", "zone": "UTC",
                     "contact": organiser.address, "language": "en", "closes": closes,
                     "questions": [CHAIR], "key": {"holder": "server"}, **draft})
    e.put("/files/members", members)
    return e
