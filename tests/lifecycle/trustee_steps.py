"""
trustee_steps.py: what happens to a draft with the option "replaced_trustee", before voting opens.

The second trustee never makes a key, and the organiser invites somebody else. With the further
options, the server crashes right after that order, or loses it in a restore.
"""
from invariants import DID_ITS_JOB
from testlib.servers.operated_server import remove as remove_folder

ABSENT, SUCCESSOR = 1, {"name": "Noor Haddad", "address": "successor@example.net"}


def wait_for_other_keys(life):
    life.eventually(DID_ITS_JOB, lambda: (tasks := [
        t["task"] for t in life.fetch("/state").json["trustees"]]) != ["wait", "card", "wait"] and
        f"the trustees' tasks are {tasks}")


def replace_trustee(life):
    site, trustees, options = life.site, life.trustees, life.model.options
    trustees.away = {ABSENT}
    wait_for_other_keys(life)
    life.eventually(DID_ITS_JOB, lambda: not trustees.token_of(ABSENT) and "no invitation")
    trustees.cancelled.append(trustees.token_of(ABSENT))
    site.operate("backup")
    life.order("replace-trustee", status=409, trustee=0, **SUCCESSOR)
    life.order("replace-trustee", trustee=ABSENT, **SUCCESSOR)
    trustees.people[ABSENT] = SUCCESSOR
    if "replacement_crashes" in options:
        site.crash()
        site.start()
    if "replacement_lost" in options:
        life.eventually(DID_ITS_JOB, lambda: not trustees.token_of(ABSENT) and "no invitation")
        remove_folder(site, life.api.folder)
        site.operate("restore", "--election", str(life.api.id), "--yes", typed=site.recovery_key)
        life.model.lacks_evidence = True   # nothing shows that voting had not opened
        wait_for_other_keys(life)
        if life.read_console()["state"]["trustees"][ABSENT]["name"] != SUCCESSOR["name"]:
            trustees.cancelled.append(trustees.token_of(ABSENT))
            life.order("replace-trustee", trustee=ABSENT, **SUCCESSOR)
    life.eventually(DID_ITS_JOB, lambda: trustees.token_of(ABSENT) in (None, *trustees.cancelled)
                    and "the new trustee has no link")
    trustees.away = set()
