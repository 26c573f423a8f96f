"""terminal_users.py: a trustee and a voter who have only `kalpis`, a link and an 80x24 terminal."""
import os
import re
import shlex
import subprocess
import time

from testlib import BUILD, wait_for, write_file
from testlib.terminal import Terminal

KALPIS = os.path.abspath(os.path.join(BUILD, "cheap", "kalpis"))


def own_computer(folder, **more):
    """The environment of somebody with an empty home folder."""
    os.makedirs(folder, exist_ok=True)
    return {"HOME": folder, "PATH": os.environ["PATH"], "TERM": "xterm", "LC_ALL": "C.UTF-8",
            **more}


def kalpis(env, *words, typed=""):
    """Returns the exit code, and the output as one line."""
    p = subprocess.run([KALPIS, *words], input=typed, env=env, text=True, timeout=300, check=False,
                       stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    keep_screen(words[0], p.stdout)
    return p.returncode, " ".join(p.stdout.split())


def keep_screen(name, text):
    if folder := os.environ.get("SCREENS"):
        write_file(os.path.join(folder, f"{len(os.listdir(folder)):03}-{name}.txt"), text)


class TrusteeVisit(Terminal):
    def __init__(self, env, link, words=None, key=None):
        super().__init__([KALPIS, "trustee", "online", *(["--key", key] if key else [])], env=env,
                         size=(24, 80))
        self.answer("Paste the link", link)
        if words is not None:
            self.sees("type your five words.*: ")
            self.type(words)

    def __exit__(self, *error):
        keep_screen("trustee", self.screen)
        super().__exit__(*error)

    def make_key(self):
        words = self.sees(r"five secret words: ((?:\w+ ){4}\w+)")[1]
        self.answer("press Enter", "")
        self.answer("Secret words", words)
        return words

    def agree(self, question, answer="yes"):
        self.sees(question + ".*?go on: ")
        self.type(answer)

    def agree_to_ballot(self, answer="yes", statement=None):
        self.sees("trustee.key Page 1: the rules.*?press the space bar")
        if statement:
            assert statement not in self.sees(".*type read[^>]*> ")[0], self.screen
            self.type("read")
            self.sees(statement)
        self.answer("When you have read this", "")
        self.agree("Do you agree to this ballot", answer)

    def line(self):
        return self.sees(r"kalpis-\w+-\d(?: \w{4}){16}")[0]

    def paste(self, chat):
        self.answer("paste it here", chat)
        self.press(b"\x04")


class FullScreen:
    """Runs `kalpis` in a tmux server of its own, and presses keys as slowly as a person does."""

    def __init__(self, env, *words):
        self.env = env
        self.tmux("new-session", "-d", "-x", "80", "-y", "24",
                  shlex.join([KALPIS, *words]) + "; echo exit $?; sleep 600")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.tmux("kill-server")

    def tmux(self, *words):
        return subprocess.check_output(["tmux", "-f", "/dev/null", "-S", self.env["HOME"] + "/tmux",
                                        *words], env=self.env, text=True)

    @property
    def screen(self):
        return self.tmux("capture-pane", "-p")

    def sees(self, pattern):
        found = wait_for(lambda: f"{pattern} in:\n{self.screen}",
                         lambda: re.search(pattern, self.screen), 120, 0.3)
        keep_screen("screen", self.screen)
        return found

    def press(self, key):
        time.sleep(0.1 if key == "Down" else 1)
        before = self.screen
        self.tmux("send-keys", key)
        wait_for(f"an effect of {key} on:\n{before}", lambda: self.screen != before, 60, 0.1)
        time.sleep(0.1)

    def type(self, text):
        time.sleep(1)
        self.tmux("send-keys", "-l", text)
        self.press("Enter")

    def reach(self, label):
        """Reads any text to its end, and moves the focus to the label."""
        for _ in range(60):
            screen = self.screen
            if re.search("►[^│\n]*" + label, screen):
                return
            is_page = re.search("► (Read on|More)", screen) and not re.search(label, screen)
            if is_page or "► Read on" in screen:
                keep_screen("screen", screen)
                self.press("Enter")
            else:
                self.press("Down")
        raise AssertionError(f"the focus does not reach {label}:\n{self.screen}")

    def choose(self, *labels):
        for label in labels:
            self.reach(label)
            keep_screen("screen", self.screen)
            self.press("Enter")
