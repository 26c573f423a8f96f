"""
restoring.py: runs the operator's `restore`, finds out what it lost, and lets people react.
"""
import math
import re

from invariants import (CAN_VOTE, DID_ITS_JOB, LOST_NOTHING, RECEIPT, VIEWS, require, settle,
                        try_cancelled_codes)
from life import ORGANISER, Violation, local_time
from testlib.servers.operated_server import backup_times, seconds_of

REASON = "The notice was sent too late."


def wait_for_gateway(life):
    if life.trustees:
        life.trustees.done.clear()   # they are asked again for what the server has forgotten
    if life.model.stage in ("voting", "typing"):
        life.eventually(CAN_VOTE, lambda: not all(map(life.fetch, ["/open", "/manifest", "/"])),
                        is_attended=False)


def recorded_ballots(life, wanted):
    """Those of the wanted ballots for which the voting page shows a receipt."""
    model = life.model
    links = {m.link: m.ballot for m in model.members if m.link and m.ballot in wanted}
    screens = life.browsers.look_up(links)
    found = [ballot for link, ballot in links.items() if screens[link] == "used"]
    for number, paper in enumerate(model.papers, 1):
        if paper in wanted and "already" in life.browsers.cast(
                {life.tellers_link: [number, "?"]}).values():   # an answer that cannot be cast
            found.append(paper)
    return found


def find_losses(life, safe_before):
    """Returns the ballots that are gone.  A restore can also bring back those of an earlier one."""
    doubtful = [b for b in life.model.ballots()
                if b.had_receipt and (not b.counts or b.recorded_since >= safe_before)]
    found = recorded_ballots(life, doubtful)
    lost = [ballot for ballot in doubtful if ballot.counts and ballot not in found]
    for ballot in doubtful:
        ballot.recorded_since = life.site.now() if ballot in found else None
    return lost


def waiting_orders(life):
    state = life.read_console()["state"]
    return (state.get("next_batch") or state["mail"].get("waiting") or
            state.get("paper", {}).get("waiting")) and state


def repeat_member_orders(life):
    """The organiser compares the console with their own notes."""
    life.eventually(DID_ITS_JOB, lambda: waiting_orders(life))
    rows = {row["member"]: row for row in life.api.get("/members")["members"]}
    for m in (m for m in life.model.members if not m.is_backed_up):
        m.is_settled = False
        if m.number not in rows:
            m.cancel_code(m.standing)
            life.order("add", name=m.name, address=m.address, now=True)
            life.eventually(DID_ITS_JOB, lambda: waiting_orders(life))
        elif m.standing != "removed" and (rows[m.number]["address"] != m.address or (
                m.link and life.browsers.look_up([m.link])[m.link] == "unknown card")):
            m.cancelled |= set(life.links_of(m))
            life.order("resend", member=m.number, address=m.address, now=True)
            life.eventually(DID_ITS_JOB, lambda: waiting_orders(life))
        if m.standing == "removed" and rows.get(m.number, {}).get("delivery") != "removed":
            life.order("remove", member=m.number, now=True)
        if m.standing == "paper":
            life.order("check-in", members=[m.number])


def repeat_proposals(life):
    """The server refuses those that it still has."""
    model = life.model
    if model.stage == "cancelled":
        life.order("cancel", status=0, reason=REASON)
    elif model.stage in ("voting", "typing"):
        if life.read_console()["closes"] != model.closes:
            life.order("extend", status=0, closes=local_time(model.closes))
            life.eventually(DID_ITS_JOB, lambda: life.read_console()["closes"] != model.closes)
        if model.typing_ends:
            life.order("extend-typing", status=0, closes=local_time(model.typing_ends))
        for option in model.withdrawn:
            life.order("withdraw", status=0, question=0, option=option, reason="Moved away.")


def check_refusal(life, output, may_refuse):
    life.is_settled = False
    require(LOST_NOTHING, "missing from the disk" in life.site.attempt("status")[1] and output)
    require(DID_ITS_JOB, not may_refuse and f"a possible restore was refused: {output}")
    try:
        wait_for_gateway(life)
        settle(life)
    except Violation as violation:
        raise Violation(LOST_NOTHING, output, *violation.args) from None


def restore(life, *words, safe_before=math.inf, loses_orders=False, may_refuse=False,
            command="restore"):
    """Ballots that have been recorded since before `safe_before` must survive."""
    model, site, was_settled = life.model, life.site, life.was_settled
    mailed = {a: len(site.inbox(a)) for a in (ORGANISER, *(m.address for m in model.members))}

    def not_told(addresses, words):
        return [f"{address} was not told: {words}" for address in addresses
                if not any(words in text for text in site.inbox(address)[mailed[address]:])]

    code, output = site.attempt(command, *words, typed=site.recovery_key)
    life.log.append(f"    {command} {' '.join(words)}: exit {code}: {output}")
    has_expired = (site.is_running() and "--at" in words and
                   words[words.index("--at") + 1] not in backup_times(site, life.api))
    if code != 0:
        return check_refusal(life, output, may_refuse or has_expired)
    if has_expired:   # a newer backup can replace the listed one; --at then takes an older one
        day, minute = re.search(r"restored from the backup of (\S+) (\S+) UTC", output).groups()
        safe_before = min(safe_before, seconds_of(f"{day}T{minute}Z"))
    if not site.is_running():
        site.start()
    model.restores += 1
    is_open = model.stage in ("voting", "typing")
    wait_for_gateway(life)
    try_cancelled_codes(life, [m for m in model.members if m.is_backed_up or not loses_orders])
    if loses_orders and is_open:
        # This mail follows the restore's report onto the chain, and so any ballot that was still
        # waiting in the nodes at the time of the backup.
        life.eventually(DID_ITS_JOB, lambda: not_told([ORGANISER], "Repeat the"))
    lost = []
    if safe_before != math.inf and not life.tallies and (is_open or model.stage == "counting"):
        lost = find_losses(life, safe_before)
    if model.restores == 1 and not loses_orders and "views" not in life.without:
        require(VIEWS, "--election" in words and " dropped" in output and
                f" {len(lost)} recorded ballot" not in output and f"{len(lost)} lost: {output}")
    if loses_orders and is_open:
        repeat_member_orders(life)
    if loses_orders or not was_settled:
        repeat_proposals(life)
    if lost:
        model.once_lost += lost
        losers = [m.address for m in model.members
                  if m.address and m.ballot in lost and (m.is_backed_up or not loses_orders)]
        life.eventually(RECEIPT, lambda: not_told([ORGANISER, *losers], "restored"))
    if is_open and set(lost) & set(model.papers):
        life.eventually(RECEIPT, lambda: "papers-restored" not in str(life.read_console()) and
                        "the console does not warn of lost papers")
    for m in model.yet_to_vote():
        m.is_settled = False
    model.may_lack_spoiled |= safe_before != math.inf
    settle(life)
    if is_open and model.may_lack_spoiled:
        for number in model.spoiled():
            life.type_paper(number)
            life.is_settled = False
        model.may_lack_spoiled = False
