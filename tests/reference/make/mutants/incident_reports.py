"""
Mutants of incident reports in format 2, and of the texts and attachments "behind" the blocks of
an archive (protocol.md 7.15). Each mutant edits a copy `c` of an election `e` from
../elections/, and names the check that must fail (registry.py).
"""
from verify.chain import ATTACHMENT, REPORT_TEXT
from verify.hashing import sha256, u8, u32
from verify.reports import KIOSK, NODE, OFFICER, TRUSTEE
from verify.rules import (CANCEL, CLOSE, COMPLAINT, DEAL, DEVICE, EVIDENCE, INCIDENT, REPORT,
                          RESULT, SHARE)
from verify.rules import COMPLAIN as DKG_COMPLAIN

from .. import provers
from ..copy import flipped
from ..elections.polling_day import OFFICE
from .registry import WEIGHED, mutant, mutants   # WEIGHED: the cases with evidence


def _reports(by=OFFICE, about=(NODE, 1), number=3, text="It is so.", attachment=b"", after=RESULT,
             **other):
    """Adds a report, by default after the result."""
    def change(c):
        e = c.e.moment()
        c.block_after(after, 0, e.tell(by, about, number, text, attachment, **other))
        c.behind = e.behind()
    return change


mutants("borough", "reports", {
    "a_seventeenth_report": _reports(number=16),
    "a_report_with_a_number_that_was_used": _reports(about=None, number=0),
    "a_report_of_a_kiosk_in_format_2": _reports(by=(KIOSK, 7)),
    "a_report_of_a_trustee_that_is_not_there": _reports(
        by=(TRUSTEE, 5), signer_of=lambda e: e.trustees[0].sign),
    "a_report_about_a_trustee_that_is_not_there": _reports(about=(TRUSTEE, 5)),
    "a_report_about_a_kiosk_that_never_was": _reports(about=(KIOSK, 11)),
    "a_report_about_the_second_officer": _reports(about=(OFFICER, 1)),
    "a_report_signed_by_the_deputy": _reports(signer_of=lambda e: e.officials["officer_deputy"]),
    "an_attachment_without_a_length": _reports(attachment=b"x", size=0),
    "an_attachment_without_a_hash": _reports(attachment=b"x", digest=bytes(32)),
    "an_attachment_that_is_too_long": _reports(attachment=b"x", size=2**20 + 1),
})
mutants("borough", None, {
    "a_sixteenth_report": _reports(number=15),
    "a_report_about_oneself": _reports(about=OFFICE),
    "the_longest_attachment": _reports(attachment=bytes(2**20)),
    "the_longest_text_behind_the_chain": _reports(text="x" * 512),
    "a_report_that_says_nothing": _reports(text=""),
}, verdict="yes")


@mutant("borough", "reports")
def a_report_about_a_kiosk_that_comes_later(c):
    c.block_before(DEVICE, 0, c.e.moment().tell(OFFICE, (KIOSK, 7), 3, "It is slow."))


# --- transaction types of the other format ------------------------------------------------------

def _type(kind):   # adds a report's bytes under another transaction type
    return lambda c: c.block_before(CLOSE, 0, u8(kind) + c.tx(REPORT)[1:])


mutants("borough", "blocks", {
    "evidence_in_format_2": _type(EVIDENCE),
    "a_complaint_in_format_2": _type(COMPLAINT),
    "an_incident_in_format_2": _type(INCIDENT),
    "a_type_that_no_format_has": _type(27),
})


@mutant("hamlet", "blocks")
def a_report_of_format_2_in_format_1(c):
    c.block_before(CLOSE, 0, u8(REPORT) + bytes(100))


# --- records after the blocks -------------------------------------------------------------------

def _records(make):
    """Replaces the records after the blocks by make(texts, attachments), both lists of bytes."""
    def change(c):
        have = c.e.behind()
        texts, attachments = ([data for k, data in have if k == kind]
                              for kind in (REPORT_TEXT, ATTACHMENT))
        c.behind = make(texts, attachments)
    return change


def _kinds(texts, attachments):   # as (record type, bytes)
    return [(REPORT_TEXT, t) for t in texts] + [(ATTACHMENT, a) for a in attachments]


mutants("borough", "complete", {
    "a_text_of_no_report": _records(lambda t, a: _kinds([bytes(32) + t[0][32:], *t[1:]], a)),
    "another_text_than_the_reports": _records(lambda t, a: _kinds([flipped(t[0], -1), *t[1:]], a)),
    "a_text_with_other_random_bytes": _records(lambda t, a: _kinds([flipped(t[0], 40), *t[1:]], a)),
    "a_text_with_a_byte_left_over": _records(lambda t, a: _kinds([t[0] + b"\0", *t[1:]], a)),
    "a_text_twice": _records(lambda t, a: _kinds([t[0], *t], a)),
    "texts_in_another_order": _records(lambda t, a: _kinds(t[::-1], a)),
    "an_attachment_of_no_report": _records(lambda t, a: _kinds(t, sorted([*a, b"x"], key=sha256))),
    "an_attachment_twice": _records(lambda t, a: _kinds(t, [a[0], *a])),
    "attachments_in_another_order": _records(lambda t, a: _kinds(t, a[::-1])),
    "an_attachment_before_the_texts": _records(lambda t, a: _kinds([], a) + _kinds(t, [])),
    "an_attachment_of_another_length": _reports(attachment=b"two", size=2),
    "a_text_that_commands_a_terminal": _reports(text="a\x1b[2Jb"),
})
mutants("borough", None, {
    "nothing_stands_behind_the_chain": _records(lambda t, a: []),
    "one_text_is_missing": _records(lambda t, a: _kinds(t[1:], a)),
    "the_attachments_are_missing": _records(lambda t, a: _kinds(t, [])),
}, verdict="yes")


@mutant("hamlet", "complete")
def a_text_behind_a_chain_of_format_1(c):
    c.behind = [(REPORT_TEXT, bytes(100))]


# --- what an attachment proves; e.never is a ballot that a kiosk listed but never submitted

def _with_evidence(proof, election="borough", after=RESULT, **attachments):
    """Registers cases e -> (accused, attachment). `proof`: the offence they prove, or None."""
    WEIGHED.extend((sentence, election, proof, _attached(make, after))
                   for sentence, make in attachments.items())


def _attached(make, after):
    def change(c):
        about, data = make(c.e)
        _reports(about=about, attachment=data, after=after)(c)
    return change


# Ceremony steps in "borough", as (kind, n): where trustee 1 sent its nth message of that kind.
FIRST_DEAL, FIRST_LISTS = (DEAL, 0), (DKG_COMPLAIN, 0)
SECOND_DEAL, SECOND_LISTS = (DEAL, 1), (DKG_COMPLAIN, 1)


def _step_id(e, step):
    """The value S that identifies this ceremony step in signatures."""
    kind, n = step
    return [d.step for d in e.drafts for tx in d.items if tx[:2] == u8(kind) + u8(1)][n]


def _signed_message(kind, trustee, step, message):
    """Evidence of a trustee's signed message for a step. `message` takes the election."""
    def make(e):
        data = message(e)
        e.step = _step_id(e, step) if step else bytes(32)
        tx = e.spoken(kind, trustee, u32(len(data)) + data)
        e.step = None
        return (TRUSTEE, trustee), e.false_message(tx)
    return make


def _message(kind, trustee, n, at=None):
    """The trustee's original message, optionally with a flipped bit."""
    def make(e):
        sent = [tx for d in e.drafts for tx in d.items if tx[0] == kind and tx[1] == trustee][n]
        message = sent[6:-64]   # without type, trustee, length and signature
        return message if at is None else flipped(message, at)
    return make


def _promised(name, minutes, node=1, before=None, lock=None):
    """Evidence of a node's promise to include a ballot, `minutes` after the close."""
    def make(e):
        maker = before(e) if before else e
        tx = lock(e) if lock else maker.vote(name, [0, 1, 0, 0, 0])[0]
        return (NODE, node), e.breach(node, e.state.close_time + minutes, tx)
    return make


def _revote(replaced, slip):
    """A promise of a revote by bob that names one voter's ballot, and has another's slip key."""
    return _promised("bob", -20, lock=lambda e: e.vote(
        "bob", [0, 1, 0, 0, 0], {**e.locks[replaced], "slip": e.locks[slip]["slip"]})[0])


def _block(*kinds):   # evidence: a leader's block with transactions of these types
    items = b"".join(u32(2) + u8(k) + u8(0) for k in kinds)
    return lambda e: ((NODE, e.m.leader(9)), e.unsound_block(9, items, items=len(kinds)))


def _share(at=None):   # evidence: trustee 1's decryption share, corrupted at offset `at`
    def make(e):
        message = _message(SHARE, 1, 0, at)(e)
        return (TRUSTEE, 1), e.false_message(e.spoken(SHARE, 1, u32(len(message)) + message))
    return make


_with_evidence(
    "false-message",
    a_false_deal_of_the_last_round=_signed_message(DEAL, 4, SECOND_DEAL, _message(DEAL, 4, 1, -1)),
    a_list_that_confirms_another_key=_signed_message(
        DKG_COMPLAIN, 4, SECOND_LISTS, _message(DKG_COMPLAIN, 4, 1, -1)),
    a_complaint_that_proves_nothing_in_a_round=_signed_message(
        DKG_COMPLAIN, 4, SECOND_LISTS, lambda e: u8(1) + u8(1) + provers.times(5) + bytes(64)),
    a_complaint_about_one_who_has_not_dealt=_signed_message(
        DKG_COMPLAIN, 3, SECOND_LISTS, _message(DKG_COMPLAIN, 3, 0)),
    a_false_share_in_format_2=_share(-1))
_with_evidence(
    "unsound-block",
    a_card_change_sharing_a_block=_block(21, 25),   # transaction types; 25 is a report
    a_block_with_evidence_of_format_1=_block(17),
    a_cancellation_sharing_a_block=_block(24, 25))
_with_evidence(
    "breach",
    a_promise_to_one_who_never_voted=_promised("jan", -20),
    a_promise_of_a_revote=_revote("bob", "bob"),
    a_promise_in_time_to_finish=_promised("jan", -8),
    a_promise_of_a_listed_ballot=_promised("kim", 33, lock=lambda e: e.never))
_with_evidence(
    "two-fates",
    two_fates_in_format_2=lambda e: (
        (KIOSK, 8), e.two_fates(8, e.kiosks[8].public, bytes(32), (1, 2))))
_with_evidence(
    None,
    an_honest_deal_of_a_round=_signed_message(DEAL, 1, SECOND_DEAL, _message(DEAL, 1, 1)),
    a_false_deal_of_an_earlier_round=_signed_message(DEAL, 1, FIRST_DEAL, _message(DEAL, 1, 0, -1)),
    a_false_complaint_of_an_earlier_round=_signed_message(
        DKG_COMPLAIN, 3, FIRST_LISTS, _message(DKG_COMPLAIN, 3, 0, -1)),
    a_false_deal_that_is_longer_than_a_sound_one=_signed_message(
        DEAL, 4, SECOND_DEAL, _message(DEAL, 4, 0)),
    a_false_deal_that_is_signed_for_no_step=_signed_message(DEAL, 1, None,
                                                            _message(DEAL, 1, 1, -1)),
    a_false_deal_that_is_signed_for_another_step=_signed_message(
        DEAL, 1, SECOND_LISTS, _message(DEAL, 1, 1, -1)),
    a_false_deal_of_one_who_is_not_in_the_round=_signed_message(
        DEAL, 2, SECOND_DEAL, _message(DEAL, 2, 0, -1)),
    an_honest_list_of_a_round=_signed_message(DKG_COMPLAIN, 4, SECOND_LISTS,
                                              _message(DKG_COMPLAIN, 4, 1)),
    an_honest_share_in_format_2=_share(),
    two_reports_in_a_block=_block(25, 25),
    a_promise_of_a_revote_of_another_ballot=_revote("ann", "bob"),
    a_promise_of_a_revote_with_another_slip=_revote("bob", "ann"),
    a_promise_too_late_to_be_kept=_promised("jan", 20),
    a_promise_of_a_listed_ballot_at_the_end=_promised("kim", 34, lock=lambda e: e.never),
    a_promise_to_a_card_that_was_changed=_promised(
        "fay", -20, before=lambda e: e.enrolled.moment()),
    fates_of_another_kiosk=lambda e: (
        (KIOSK, 7), e.two_fates(8, e.kiosks[8].public, bytes(32), (1, 2))),
    what_is_no_evidence=lambda e: (OFFICE, b"a picture"))


def _before_the_last(minutes):
    """A promise to the voter vic, this long before the last block that could hold a ballot."""
    def make(e):
        tx = e.vote("vic", [1, 0])[0]
        return (NODE, 1), e.breach(1, e.state.room[-1][1] - minutes, tx)
    return make


_with_evidence("breach", "moot", CANCEL, a_promise_before_it_was_cancelled=_before_the_last(10))
_with_evidence(None, "moot", CANCEL, a_promise_just_before_it_was_cancelled=_before_the_last(9))
