"""editor.py: how an organiser whose answers are a table of prompts uses the ballot editor."""
import re

RANKING = ("Voters can either choose names or put them in order. To let them choose, press Enter. "
           "To let them rank, type order")


def editor_reply(question, screen, answers, reply):
    """`reply` looks a prompt up in `answers`. There, "" ends the ballot, and a ranking is a prompt
    of its own."""
    def knows(prompt):
        return any(part in prompt for part in answers)

    if found := re.match(r"(What (?:else do you vote on|do you want to change in .*)\?).*type done",
                         question):
        return (reply(found[1]) if knows(found[1]) else "") or "done"
    offers_ranking = "6  voters rank" in screen.rpartition("1  most votes")[2]
    if "Which majority" in question and offers_ranking and knows(RANKING) and reply(RANKING):
        return "order"
    return reply(question)
