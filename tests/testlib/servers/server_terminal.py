"""
server_terminal.py: an operator who runs `kalpis server` in a terminal.
"""
from testlib.servers.online_terminal import Dialogue as OperatorTerminal

__all__ = ["OperatorTerminal"]
