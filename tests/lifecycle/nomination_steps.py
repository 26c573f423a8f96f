"""
nomination_steps.py: what happens to a draft with the option "nominations", before its start.

One member becomes the first candidate. Another is accepted and then withdraws, so that their words
and photograph never become public. The further options lose that withdrawal in a restore, or
merge it with other nominations after a rollback.
"""
import base64

from testlib import expect
from testlib.servers import pictures
from testlib.servers.api_cases import wait_mail
from testlib.servers.nominating import Nominator, decide, on_ballot
from testlib.servers.operated_server import remove as remove_folder
from testlib.servers.stale_cases import recover, second_history

POST, WORDS, PRIVATE_WORDS = 1, "I would mend the roof.", "I may move away in spring."


def withdraw_and_restore(life, member, loss):
    """The backup may or may not have the withdrawal. Either way the member is asked to check."""
    site = life.site
    told = len(site.mailbox.texts(member.address, "were restored"))
    site.operate("backup")
    member.act("withdraw", post=POST)
    if loss == "draft_server_lost":
        site.lose()
        site.restore()
    else:
        remove_folder(site, life.api.folder)
        site.operate("restore", "--election", str(life.api.id), "--yes", typed=site.recovery_key)
    wait_mail(site, member.address, "were restored", told + 1)
    expect("restored" in [p["code"] for p in life.api.get()["problems"]], True, "the warning")
    own, = member.act("stand", post=POST, statement=PRIVATE_WORDS)["own"]
    expect(own["picture"] in member.page()["pictures"], True, "the photograph after a restore")


def nominate_in_two_copies(life, member):
    """The withdrawal holds whichever draft is kept. Any loss is named, and needs consent."""
    site, api, count = life.site, life.api, 2 * ("longer_old_draft" in life.model.options) + 1
    names = {m.address: m.name for m in life.model.members[4:5 + count]}
    first, *later = (Nominator(site, address) for address in names)
    site.operate("backup")
    disk = site.snapshot()
    member.act("withdraw", post=POST)
    first.act("stand", post=POST, statement=PRIVATE_WORDS)
    with second_history(site, disk):
        for one in later:
            site.wait_for("the nomination", lambda: one.act("stand", 0, post=POST).status == 200)
    preview = recover(site, codes=[77])
    recover(site, "--yes")
    kept = {entry["address"]: entry["state"] for entry in api.get("/nominations")["nominations"]}
    expect((kept[member.address], len(on_ballot(api))), ("withdrawn", 1), "the withdrawal")
    for one in first, *later:
        expect(one.address in kept, f"nomination of {names[one.address]}" not in preview, preview)
        if one.address in kept:
            one.act("withdraw", post=POST)
        else:
            wait_mail(site, one.address, "were restored")
    member.act("stand", post=POST, statement=PRIVATE_WORDS)


def collect(life, closes):
    site, api, draft = life.site, life.api, life.api.get()["draft"]
    question = {**draft["questions"][0], "kind": "people"}
    api.put("/draft", {**draft, "questions": [{**question, "post": POST, "options": []}]})
    life.order("call-nominations", closes=closes, supporters=1)
    first, second, third = (Nominator(site, m.address) for m in life.model.members[:3])
    third.act("propose", post=POST, address=first.address)
    first.act("stand", post=POST, statement=WORDS)
    second.act("stand", post=POST, statement=PRIVATE_WORDS)
    answer = second.upload(POST, pictures.photograph(5))
    life.unpublished = [PRIVATE_WORDS.encode(),
                        base64.b64decode(answer["pictures"][answer["own"][0]["picture"]])]
    life.order("resend-call", address=third.address)
    decide(api, first, "accept")
    decide(api, second, "waive")
    if "two_drafts" in life.model.options:
        nominate_in_two_copies(life, second)
    for loss in "draft_folder_lost", "draft_server_lost":
        if loss in life.model.options:
            withdraw_and_restore(life, second, loss)
    second.act("withdraw", post=POST)
    expect(on_ballot(api), [(life.model.members[0].name, WORDS)], "the ballot")
    question["options"][0].update(nomination=1, statement=WORDS)   # under the model's name
    api.put("/draft", draft)
    life.order("request-statement", question=0, option=1, address="typed+coop@example.com")
    life.order("close-nominations")


def check_told(life):
    """The start does not drop mail that was still to come."""
    wait_mail(life.site, life.model.members[0].address, "has changed your entry")
    wait_mail(life.site, life.model.members[3].address, "before the announced deadline")
