"""
server_terminal.py: an operator who runs `kalpis server` in a terminal.
"""
import os
import pty

from online_terminal import Terminal


class OperatorTerminal(Terminal):
    def __init__(self, command, env):
        self.screens = []
        self.pid, self.fd = pty.fork()
        if self.pid == 0:
            os.execvpe(command[0], command, env)
