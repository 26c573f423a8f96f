"""trustees.py: three trustees who were invited from the console, and use tally-trustee."""
import json

from testlib.servers import web_people
from testlib.servers.api_cases import served, wait_mail


class Trustees(web_people.Election):
    def __init__(self, s, origin):
        super().__init__(origin, s.folder, s.env)
        self.s = s
        self.tokens = {i: web_people.TRUSTEE_LINK.search(
            wait_mail(s, f"trustee{i}@example.org", "#token="))[2].encode() for i in range(3)}

    def connect(self):
        return self.s.connect(self.origin)

    def play_until(self, what, is_done):
        def play():
            self.known = json.loads(served(self.s, self.origin + "/state"))
            return is_done(self.known) or self.play_trustees()
        self.s.wait_for(what, play)
