"""
nomination_steps.py: what happens to a draft with the option "nominations", before its start.

One member becomes the first candidate. Another is accepted and then withdraws, so that their words
and photograph never become public. The further options lose that withdrawal in a restore.
"""
import base64

from testlib import expect
from testlib.servers import pictures
from testlib.servers.api_cases import wait_mail
from testlib.servers.nominating import Nominator, decide, on_ballot
from testlib.servers.operated_server import remove as remove_folder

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


def collect(life, closes):
    site, api, draft = life.site, life.api, life.api.get()["draft"]
    question = draft["questions"][0]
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
