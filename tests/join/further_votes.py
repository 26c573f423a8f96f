"""
further_votes.py: the volunteers (volunteer.py) who go on to another vote with `next`. The draw says
how many votes the evening has. Its accidents happen in the last, from the draft on.
"""
import re

from testlib.polls.joined_election import MAYORS

TITLES = {2: "Second round", 3: "Third round"}


class FurtherVotes:
    def __init__(self, town, team):
        self.town, self.team, self.number = town, team, 1
        self.is_wanted, self.read_up_to = False, {}

    def is_last(self):
        return self.number == self.town.draw.votes

    def shows_this_vote(self, person):
        """The last vote's view quotes the title of a draft."""
        return self.number == 1 or bool(re.search(TITLES[self.number] + '(?!")', person.view))

    def has_result(self, person):
        return "counted this result" in person.view and self.shows_this_vote(person)

    def progress(self):
        """Before the next vote has a chain, by the numbers of accidents.py."""
        said = "".join((t.earlier + t.text)[self.read_up_to[t]:] for t in self.town.trustees)
        return 0 if self.is_wanted else 2 + 0.5 * ("You have signed" in said)

    def begin(self):
        """Checks the result, and forgets it, once every screen has it."""
        town, team = self.town, self.team
        if not all(map(self.has_result, town.people)):
            return
        town.check_count()
        self.number, self.is_wanted = self.number + 1, True
        team.has_progressed(f"vote {self.number} is wanted")
        team.slips.clear()
        town.cast, town.cards, team.furthest = [], [], 0
        for person in town.people:
            person.step, person.has_closed, person.typed_at = 0, False, len(person.text)
            self.read_up_to[person] = len(person.earlier + person.text)
        team.answers.update({
            "What is the election called?": TITLES[self.number], "What do you vote on?": "Mayor",
            "What else do you vote on?": "", "a post, a motion or a poll?": "",
            "How many seats": "", "Which majority": "", "Do abstentions count": "",
            "First name on the ballot": MAYORS[0], "Next name": [MAYORS[1], ""],
            "If it is right, press Enter": "", "Is all of it right?": "yes"})

    def act(self):
        anna = self.town.organiser
        if self.is_wanted and TITLES[self.number] in anna.view:
            self.is_wanted = False
        elif self.is_wanted:
            self.team.command(anna, "next")
