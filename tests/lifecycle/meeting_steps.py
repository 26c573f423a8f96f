"""
meeting_steps.py: what can happen to a meeting on a server, with its model and its checks.

A meeting alternates between the stages "debate" and "ballot".  An accident may lose only the
ballots cast since the last backup, and then the chair, the room and the minutes must say so.
"""
import re

import copy_steps
from invariants import CAN_VOTE, CANCELLED, ENDS, ONE_RESULT, RECEIPT, STALE_STOPS, require, verify
from testlib.servers.operated_server import remove as remove_folder
from parties import has_stopped
from testlib.meetings.server_meetings import Meeting
from steps import EITHER, SKIPPED, make_backup, perform, step
from views import mismatches

NAMES = ["Ann Bo", "Cem Da", "Eva Fu", "Gus Hi", "Ida Jo", "Kim Lee", "Max Ng", "Zoë Øst"]
DEBATE, BALLOT, ANY_TIME = ["debate"], ["ballot"], ["debate", "ballot"]
ANY_CARD, UNSAVED_VOTES = range(len(NAMES)), (0, 1, 2)
FEWEST_BALLOTS, RESTORED = 3, "restored from a backup"


class Room:
    """The model.  Cards and questions are numbered from 1."""

    def __init__(self, chair):
        self.chair = chair
        self.links = {card: chair.link(card) for card in range(1, len(NAMES) + 1)}
        self.absent, self.replaced_links = set(), []
        self.round, self.ballots = None, {}   # of the open vote; the choices by card
        self.results = {}                     # by round, in the order of the questions
        self.has_lost_ballots = self.was_restored = False

    def yet_to_vote(self, first=0):
        cards = [card for card in self.links if card not in {*self.absent, *self.ballots}]
        return cards[first:] + cards[:first]


def check_room(life):
    room, view = life.room, life.room.chair.settle()
    require(STALE_STOPS, has_stopped(life.site) and life.site.attempt("status")[1])
    shown = [q["result"]["counts"][0]["votes"] for q in view["agenda"] if q["state"] == "done"]
    require(ONE_RESULT, mismatches("the agenda", {"votes": shown}, votes=[*room.results.values()]))
    if room.round:
        life.eventually(RECEIPT, lambda: mismatches(
            "the chair's page", room.chair.view().get("vote", {}), round=room.round,
            ballots=len(room.ballots)), is_attended=False)
        invalid = room.replaced_links + [room.links[card] for card in room.absent]
        screens = life.browsers.cast(dict.fromkeys(invalid, [[0]]))
        require(CANCELLED, "voted" in screens.values() and screens)


def wait_for_meeting(life):
    life.room.chair.settle()
    if life.room.round:
        life.eventually(CAN_VOTE, lambda: not life.fetch("/open"), is_attended=False)


# --- the chair and the members ------------------------------------------------------------------

def open_question(life):
    room = life.room
    room.round, room.ballots = room.chair.open(len(room.results) + 1), {}


@step(DEBATE, leads_to="ballot", weight=30, most=3)
def open_vote(life):
    item = {"text": f"Shall we adopt motion {len(life.room.results) + 1}?"}
    life.room.chair.order("add", item=item)
    open_question(life)


@step(BALLOT, weight=8, most=4)
def cast_in_room(life, first=ANY_CARD, count=(1, 2, 3)):
    room = life.room
    choices = {card: (card * card + room.round) // 3 % 2
               for card in room.yet_to_vote(first)[:count]}
    screens = life.browsers.cast({room.links[card]: [[c]] for card, c in choices.items()})
    require(CAN_VOTE, set(screens.values()) - {"voted"})
    room.ballots |= choices
    return None if choices else SKIPPED


@step(BALLOT, leads_to="debate", weight=6, most=3)
def close_vote(life):
    room = life.room
    cast_in_room(life, 0, max(FEWEST_BALLOTS - len(room.ballots), 1))
    check_room(life)
    life.order("close", round=room.round, confirmed=True)
    room.results[room.round] = [list(room.ballots.values()).count(choice) for choice in (0, 1)]
    room.round, room.ballots = None, {}


@step(ANY_TIME, weight=3)
def replace_card(life, first=ANY_CARD):
    room = life.room
    for card in room.yet_to_vote(first):
        room.chair.order("lost", member=card)
        room.replaced_links.append(room.links[card])
        room.links[card] = room.chair.link(card)
        return None
    return SKIPPED


@step(DEBATE, weight=3)
def leave_room(life, first=ANY_CARD):
    card = life.room.yet_to_vote(first)[0]
    life.room.chair.order("absent", members=[card])
    life.room.absent.add(card)


@step(ANY_TIME, needs=["leave_room"], weight=3, most=1)
def return_to_room(life):
    life.room.chair.order("present", members=[life.room.absent.pop()])


# --- accidents ----------------------------------------------------------------------------------

def cast_unsaved(life, count):
    """Returns the cards whose ballots the last backup may lack."""
    saved = set(life.room.ballots)
    if life.room.round:
        cast_in_room(life, 0, count)
    return set(life.room.ballots) - saved


def restore_meeting(life, unsaved, repeats, *words):
    room, site = life.room, life.site
    output = site.operate(*words, typed=site.recovery_key)
    life.log.append(f"    {' '.join(words)}: {output}")
    if not site.is_running():
        site.start()
    if "election resume" in output:
        site.operate("election", "resume", str(life.api.id))
    wait_for_meeting(life)
    room.was_restored = True
    screens = life.browsers.look_up(room.links[card] for card in unsaved)
    lost = [card for card in unsaved if screens[room.links[card]] != "used"]
    if not lost:
        return
    room.has_lost_ballots = True
    room.ballots = {card: choice for card, choice in room.ballots.items() if card not in lost}
    life.eventually(RECEIPT, lambda: [f"{who} was not told" for who, is_told in (
        ("the chair", "restore" in room.chair.view()),
        ("a phone", "restored" in life.fetch("/meeting").json),
        ("the projector", RESTORED in life.fetch("/status/").body.decode())) if not is_told],
        is_attended=False)
    if repeats:
        room.chair.order("abandon", round=room.round)
        open_question(life)


@step(ANY_TIME, weight=2, most=1)
def kill_meeting(life):
    life.site.crash()
    life.site.start()
    wait_for_meeting(life)


@step(ANY_TIME, weight=2, most=1)
def lose_meeting_folder(life, unsaved_votes=UNSAVED_VOTES, repeats=EITHER):
    make_backup(life)
    unsaved = cast_unsaved(life, unsaved_votes)
    life.site.crash()
    remove_folder(life.site, life.api.folder)
    life.site.start()
    restore_meeting(life, unsaved, repeats, "restore", "--election", str(life.api.id), "--yes")


@step(ANY_TIME, weight=2, most=1)
def lose_meeting_server(life, unsaved_votes=UNSAVED_VOTES, repeats=EITHER, returns=EITHER):
    make_backup(life)
    unsaved = cast_unsaved(life, unsaved_votes)
    disk = life.site.snapshot()
    life.site.lose()
    restore_meeting(life, unsaved, repeats, "restore", life.site.path("offsite"))
    if returns:
        copy_steps.start_old_machine(life, disk, backs_up=True)


@step(ANY_TIME, weight=4, most=1)
def snapshot_meeting(life):
    copy_steps.snapshot(life)


@step(ANY_TIME, needs=["snapshot_meeting"], weight=4, most=1)
def roll_back_meeting(life, unsaved_votes=UNSAVED_VOTES, repeats=EITHER):
    draft = copy_steps.back_up_a_new_draft(life)
    unsaved = cast_unsaved(life, unsaved_votes)
    life.site.roll_back(life.snapshot)
    copy_steps.check_stale(life, life.site, draft)
    copy_steps.check_no_voting(life)
    restore_meeting(life, unsaved, repeats, "recover", "--yes")


@step(ANY_TIME, weight=2, most=1)
def move_meeting(life):
    copy_steps.move_home(life)
    life.site.start()
    wait_for_meeting(life)


# --- a whole plan -------------------------------------------------------------------------------

def check_minutes(life):
    room, minutes = life.room, " ".join(life.room.chair.finish().split())
    if room.has_lost_ballots or not room.was_restored:
        require(RECEIPT, (RESTORED in minutes) != room.has_lost_ballots and minutes)
    fingerprints = re.findall(r"Fingerprint: (\w+)", minutes)
    for (number, votes), fingerprint in zip(room.results.items(), fingerprints, strict=True):
        path = f"/result/vote-{number}.kalpis"
        life.eventually(ENDS, lambda: not life.fetch(path), is_attended=False)
        verify(life, life.fetch(path).body, fingerprint, votes)


def follow(life, plan):
    chair = Meeting(life.start_server(), "General meeting", NAMES)
    chair.order("start")
    chair.order("begin")
    life.api, life.origin, life.room = chair.api, chair.api.get()["origin"], Room(chair)
    for name, values, _ in plan["steps"]:
        if name not in life.without:
            perform(life, name, values)
            check_room(life)
    if not life.room.round:   # members can still vote after the last step
        perform(life, "open_vote", {})
    perform(life, "close_vote", {})
    check_room(life)
    check_minutes(life)
