"""server_terminal.py: an operator who answers a program's questions in a terminal."""
import os
import re

from testlib import expect, terminal


class OperatorTerminal(terminal.Terminal):
    """A program that is read one prompt at a time."""

    def __init__(self, *command, **how):
        super().__init__(*command, **how)
        self.screens = []

    def read(self):
        """Everything up to the next prompt or the program's end, on one line."""
        seen = b""
        while not seen.endswith(b"> "):
            more = self.receive()
            expect(more is not None, True, f"a prompt: {seen}")
            if not more:
                break
            seen = re.sub(rb"\033\[[\d;]*m", b"", seen + more)
        if os.environ.get("SHOW"):
            print(seen.decode(), end="", flush=True)
        self.screens.append(" ".join(seen.decode().split()))
        return self.screens[-1]

    def reply(self, *dialogue, skips=8):
        """Answers each prompt that contains the given words, and up to `skips` others before it
        with Enter.  An answer may be a function of the screen; None types nothing."""
        for words, answer in dialogue:
            for _ in range(skips):
                if words in (seen := self.read()):
                    break
                self.type("")
            else:
                seen = self.read()
            expect(words in seen, True, f"{words} in {self.screens[-8:]}")
            if answer is not None:
                self.type(answer(seen) if callable(answer) else answer)

    def finish(self):
        """The last screen, after a successful exit."""
        seen = self.read()
        expect(seen.endswith(">"), False, f"a prompt in place of the end: {seen}")
        expect(self.exit_code(), 0, seen)
        return seen
