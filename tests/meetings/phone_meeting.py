"""
phone_meeting.py: a real `kalpis meeting` whose members vote on phones, and what its chair has done.
"""
import contextlib
import os
import tempfile

from testlib.meetings.meeting_proxy import Relay, free_port
from testlib.meetings.meetings import ORDINALS, TRUSTEES, Chair

PROMPTS = (rf"(?P<desk>What next)|(?P<open>To let members vote)"
           rf"|(?P<trustee>{'|'.join(TRUSTEES)}), please come"
           r"|(?P<words>To agree, type (?:the (?P<nth>\w+) of )?your five)"
           r"|(?P<resume>To go on with it)|(?P<confirm>\(yes or no)")


class PhoneMeeting:
    """Cards count from 0.  Question n has the title "Motion n."."""

    def __init__(self, stack, members, questions):
        self.root = stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        self.stack, self.port = stack, free_port()
        self.tls = stack.enter_context(contextlib.closing(Relay(self.port, self.root)))
        with open(os.path.join(self.root, "agenda.txt"), "w", encoding="ascii") as f:
            f.writelines(f"Motion {i + 1}.\n" for i in range(questions))
        self.chair = self.start("--address", f"https://127.0.0.1:{self.tls.port}",
                                "--agenda", "agenda.txt")
        self.chair.answer("meeting called", "Annual meeting")
        self.chair.answer("list of members", str(members))
        self.chair.answer("If the list is right", "yes")
        self.chair.register_trustees()
        self.settle()

    def start(self, *options):
        return self.stack.enter_context(contextlib.closing(Chair(
            self.root, "--listen", str(self.port), *options,
            env={"CURL_CA_BUNDLE": self.tls.certificate, "TERM": "dumb"})))

    def codes(self):
        """What is printed on the cards that members hold now."""
        return [code.replace("-", "") for code in self.chair.codes()]

    def settle(self):
        """Answers what a command asks.  Returns whether a vote is open afterwards."""
        name = None
        for _ in range(30):
            asked = self.chair.sees(f"(?:{PROMPTS})[^>]*> ")
            if asked["desk"] or asked["open"]:
                return asked["open"] is not None
            name = " ".join((asked["trustee"] or name or "").split())
            if asked["words"]:
                words = self.chair.words[name]
                self.chair.type(words[ORDINALS.index(asked["nth"])] if asked["nth"] else
                                " ".join(words))
            else:
                self.chair.type("yes" if asked["confirm"] else "")
        raise AssertionError(f"the questions do not end:\n{self.chair.screen[-3000:]}")

    def command(self, line):
        self.chair.type(line)
        return self.settle()

    def restart(self):
        """The program is killed and started again."""
        words = self.chair.words
        self.chair.close()
        self.chair = self.start()
        self.chair.words = words
        return self.settle()

    def finish(self):
        """Returns when the chair has confirmed, while the gateway still runs."""
        self.chair.type("finish")
        self.chair.answer("End the meeting", "yes")
