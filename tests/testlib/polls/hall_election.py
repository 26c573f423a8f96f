"""
hall_election.py: an election over a network (joined_election.py) whose organiser is one of four
trustees. She types a post, a committee by STV and a motion, and there are two kiosks.
"""
import re

from testlib import expect
from testlib.polls.joined_election import COUNCIL, KIOSK, MAYORS, SECOND_KIOSK, Town

BALLOT = {
    "What do you vote on?": ["Mayor"], "What else do you vote on?": ["Council", "A new roof?", ""],
    "First name on the ballot": [MAYORS[0], COUNCIL[0], "Yes"],
    "Next name": [MAYORS[1], "", *COUNCIL[1:], "", "No", ""],
    "a post, a motion or a poll?": ["1", "1", "2"], "How many seats": ["", "2"],
    "To let them choose": ["order"], "type compare": [""], "Which answer is in favour": [""],
    "Which majority": ["", "3"], "Do abstentions count": [""]}
ORGANISER_PROMPTS, TRUSTEE_PROMPTS, SECRET_ENTRIES = 27, 9, 3


class Hall(Town):
    def __init__(self, root, voters=30):
        super().__init__(root, voters=voters, has_separate_organiser=False)
        self.kiosks = [self.kiosk, self.person(SECOND_KIOSK)]
        self.organiser.answers.update({
            **{prompt: list(answers) for prompt, answers in BALLOT.items()},
            "First trustee": "me", "first voting machine": KIOSK,
            "And the next one": [SECOND_KIOSK, ""], "If it is right": ""})

    def person(self, name):
        """Unless a test counts the register, `stop` asks whether to go on without that."""
        person = super().person(name)
        person.answers["type skip"] = "skip"
        return person

    def count_register(self):
        """Everybody who has voted has signed."""
        for person in self.organiser, self.trustees[1]:
            person.answers["How many members signed"] = str(len(self.cast))
            person.type("register")
            person.sees("You have signed the register's count")
        for person in self.trustees:
            person.sees(f"The numbers are equal.*?{self.trustees[1].name}, a trustee, vouches")

    def begin(self, *options):
        self.organiser.start("new", *options)
        self.organiser.sees("Send each line")

    def marks(self, mayor, ranking):
        """Who prefers the first mayor also wants the roof."""
        return [*super().marks(mayor, ranking), mayor, "next"]

    def check_contests(self, mayor, council, motion):
        super().check_contests(mayor, council)
        expect([o["votes"] for o in motion["options"]], [o["votes"] for o in mayor["options"]],
               "the votes on the motion")

    def check_prompts(self, saved_by_spare=(0, 0)):
        """Counts every prompt and typed command, except those that make the ballot.
        `saved_by_spare` is what --spare saved the organiser, and another trustee."""
        counts = [len([p for p in t.prompts if not any(part in p for part in BALLOT)]) +
                  saved_by_spare[t is not self.organiser] for t in self.trustees]
        secrets = [len([p for p in t.prompts if re.search("Secret words|Passphrase", p)])
                   for t in self.trustees]
        print(f"    prompts: {counts}, of which for secret words: {secrets}")
        expect((counts[0] <= ORGANISER_PROMPTS, max(counts[1:]) <= TRUSTEE_PROMPTS,
                max(secrets[1:]) <= SECRET_ENTRIES), (True, True, True),
               f"within the limits: {[t.prompts for t in self.trustees[:2]]}")
