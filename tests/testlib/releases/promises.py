"""
promises.py: records the interface that scripts rely on (exit codes, output keys and options), as
one line `NAME: WORD WORD ...` per command. Later releases may add words but not remove any.
"""
import os
import re
import subprocess

from testlib import write_file

PROGRAMS = ("tally-officer", "tally-server", "tally-signer", "tally-trustee", "voter-client",
            "voter-follow", "voter-observer")


# (old, new) exit codes, where the old one wrongly reported fraud.
CORRECTED = {"voter-observer verify (not an archive)": ("exit=1", "exit=65")}


def lines(promises):
    """{name: words} as text."""
    return "".join(f"{name}: {' '.join(words)}\n" for name, words in sorted(promises.items()))


def parse(text):
    return {name: words.split() for name, words in
            (line.split(": ", 1) for line in text.splitlines())}


def broken(old, new):
    """The words in `old` that `new` lacks. Both are {name: words}."""
    def today(name, word):
        old_word, new_word = CORRECTED.get(name, (None, None))
        return new_word if word == old_word else word

    return [f"{name}: {word}" for name, words in old.items() for word in words
            if today(name, word) not in new.get(name, [])]


def offered(programs, names=PROGRAMS):
    """Every command with its options: -c, --config=FILE is `-c` and `--config=`."""
    def helps(program, *command):
        return subprocess.run([os.path.join(programs, program), *command, "--help"], text=True,
                              capture_output=True, check=True).stdout

    found = {}
    for program in names:
        listed = helps(program).partition("Commands:\n")[2].split("\n\n", 1)[0]
        for command in (["start"] if program == "kalpis" else   # its others run other programs
                        re.findall(r"^  ([\w-]+) ", listed, re.M)):
            options = re.findall(r"^ {2,6}(-\w)?,? *(--[\w-]+=?)", helps(program, command), re.M)
            found[f"{program} {command}"] = [name for pair in options for name in pair if name]
    return found


def mistakes(t):
    """Runs mistaken commands while the nodes are down, to record their exit codes."""
    node, kiosk = ["--config", t.config(2)], ["--config", t.path("kiosk", "kiosk.ini")]
    key, of = ["--key", t.path("t2.key")], ["--fingerprint", t.fingerprint]
    write_file(t.path("wrong"), "another passphrase\n")
    write_file(t.path("bad.ini"), "[node]\ncolour = red\n")
    chain, other = t.path("genesis.kalpis"), "0" * 64
    for name, program, *args in (
            ("(no such command)", "tally-server", "dance"),
            ("(no such option)", "voter-observer", "verify", "--colour", chain),
            ("(not running)", "tally-server", "status", *node),
            ("submit (not running)", "tally-server", "submit", *node, chain),
            ("(bad configuration)", "tally-server", "--config", "bad.ini"),
            ("(no configuration)", "tally-server", "--config", "none.ini"),
            ("(wrong passphrase)", "tally-server", *node, "--passphrase-file", "wrong"),
            ("keygen (there is one)", "tally-server", "keygen", "--out", "node2", *t.secret()),
            ("keygen (there is one)", "tally-trustee", "keygen", *key, *t.secret()),
            ("card (wrong passphrase)", "tally-trustee", "card", *key, "--passphrase-file", "wrong",
             "--node", "node2/node.pub", "--name", "X", "--address", "example.org:4000", "--out",
             "x"),
            ("sign-genesis (another election)", "tally-trustee", "sign-genesis", *key, *t.secret(),
             "--manifest", "manifest.json", "--fingerprint", other, "--out", "x", "--yes"),
            ("decrypt (too early)", "tally-trustee", "decrypt", *key, *t.secret(), "--archive",
             chain, "--out", "x", "--yes"),
            ("inspect", "tally-trustee", "inspect", chain),
            ("inspect (no file)", "tally-trustee", "inspect", "none"),
            ("check (not a definition)", "tally-officer", "check", "manifest.json"),
            ("check (no file)", "tally-officer", "check", "none.json"),
            ("define (there is one)", "tally-officer", "define", "definition.json", "--out",
             "manifest.json"),
            ("propose (too early)", "tally-officer", "propose", "close", "--archive", chain, *of,
             "--out", "x"),
            ("keygen (there is one)", "voter-client", "keygen", "--out", "kiosk", *t.secret()),
            ("(no nodes)", "voter-client", "close", *kiosk, "--wait", 1),
            ("tests", "voter-client", "tests", *kiosk, "--out", "tests"),
            ("(nobody answers)", "voter-follow", "--dir", "new", "--once", "--timeout", 1, *of,
             "--manifest", "manifest.json"),
            ("verify (not over)", "voter-observer", "verify", chain, *of),
            ("verify (another election)", "voter-observer", "verify", chain, "--fingerprint",
             other),
            ("verify (not an archive)", "voter-observer", "verify", "manifest.json", *of),
            ("verify (no file)", "voter-observer", "verify", "none", *of),
            ("find (mistyped)", "voter-observer", "find", "7K3Q", "--archive", chain, *of),
            ("run (by hand)", "tally-signer", "run", *key, "--memory", "m", "--log", "l")):
        t.run(name, program, *args, exits=None)
