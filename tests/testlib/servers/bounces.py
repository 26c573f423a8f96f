"""bounces.py: makes the reports that mail servers return, and hands them to a Kalpis server."""
import os
import subprocess

from testlib import expect

UNKNOWN = "550 5.1.1 User unknown"
QUOTA = "550 5.7.236 Your tenant has exceeded its daily limit for external recipients"


def report_on(mail, reply=UNKNOWN, action="failed", failed=None):
    """A delivery status notification (RFC 3464) that returns the whole message. `failed` is the
    address that it names, if that is not the message's."""
    return (f"Return-Path: <>\nFrom: MAILER-DAEMON@example.net\nSubject: Delivery report\n"
            'Content-Type: multipart/report; report-type=delivery-status; boundary="b"\n\n'
            f"--b\n\nThe remote server said: {reply}\n\n"
            "--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns; example.net\n\n"
            f"Final-Recipient: rfc822; {failed or mail['To']}\nAction: {action}\n"
            f"Status: {reply.split()[1]}\nDiagnostic-Code: smtp; {reply}\n\n"
            "--b\nContent-Type: message/rfc822\n\n").encode() + \
        mail.as_bytes(policy=mail.policy.clone(refold_source="none")) + b"\n--b--\n"


def forged(report, mail):
    """The same report, with one digit of the id changed."""
    real = mail["X-Kalpis-Id"].encode()
    return report.replace(real, real[:-1] + (b"1" if real.endswith(b"0") else b"0"))


def last_mail(s, to, containing="voting code:"):
    return s.wait_for(f"mail to {to}: {containing}", lambda: [
        m for m in list(s.mailbox.messages)
        if str(m["To"]).startswith(to) and containing in " ".join(m.get_content().split())])[-1]


def hand_in(s, *messages):
    for message in messages:
        p = subprocess.run(s.command("bounce"), input=message, capture_output=True, env=s.env,
                           timeout=300, check=False)
        expect((p.returncode, p.stdout + p.stderr), (0, b""), "the outcome of `bounce`")


def wait_until_read(s, e):
    """A jump of the clock wakes an idle service."""
    s.pass_minutes(2)
    s.wait_for("the reports to be read", lambda: not os.listdir(f"{e.folder}/private/bounces"))


def not_reached(e):
    return {m["member"]: m.get("reason") for m in e.get("/members?delivery=refused")["members"]}
