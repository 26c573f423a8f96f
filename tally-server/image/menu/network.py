"""network.py: connects to the hall's network through NetworkManager, which remembers it."""
import re

import system
from dialogue import _, ask, clear, number_in, page_length, say, show_list

VALUE = re.compile(r"((?:\\.|[^\\:])*):")


def nmcli(fields: str, *words: str) -> list[list[str]]:
    """The rows of a table. nmcli escapes colons and backslashes in values."""
    table = system.run("env", "LC_ALL=C.UTF-8", "nmcli", "--terse", "--fields", fields, *words)
    rows = (VALUE.findall(line + ":") for line in table.stdout.split("\n"))
    return [[re.sub(r"\\(.)", r"\1", value) for value in row]
            for row in rows if len(row) == len(fields.split(","))]


def connections() -> list[str]:
    """A description of each active connection. Without a router, NetworkManager gives a cable a
    link-local address, but goes on calling it "connecting"."""
    active = []
    for kind, state, name in nmcli("TYPE,STATE,CONNECTION", "device"):
        if kind in ("ethernet", "wifi") and state == "connected":
            active.append(_("cable") if kind == "ethernet" else _('Wi-Fi "%s"') % name)
        elif kind == "ethernet" and state.startswith("connecting") and \
                "inet 169.254." in system.run("ip", "-4", "address").stdout:
            active.append(_("cable, without a router"))
    return active


def describe() -> str:
    active = connections()
    return _("Network: %s") % ", ".join(active) if active else _("No network is connected.")


def wifi_networks() -> dict[str, str]:
    """The security of each network by its name, strongest signal first."""
    system.run("nmcli", "radio", "wifi", "on")
    rows = nmcli("SIGNAL,SSID,SECURITY", "device", "wifi", "list", "--rescan", "yes")
    return {name: security for _signal, name, security in
            sorted(rows, key=lambda row: -int(row[0])) if name}


def connect(name: str, security: str) -> None:
    """The password stays visible, because a wrong keyboard is the usual reason for a refusal."""
    if "802.1X" in security:
        say(_("This network needs a user name. Use a phone's hotspot or your own router instead."))
        return
    password = ask(_('What is the password of "%s"?') % name) if security else ""
    if security and not password:
        return
    say(_("Connecting. This can take a minute."))
    system.run("nmcli", "connection", "delete", "id", name)   # it may have another password
    if system.run("nmcli", "--ask", "--wait", "90", "device", "wifi", "connect", name,
                  typed=password + "\n").returncode != 0:
        system.run("nmcli", "connection", "delete", "id", name)
        say(_("The connection failed. Check the password, and move closer to the router."))
    else:
        say(_("You are connected. At the next question, press Enter."))
    system.run("sync", "--file-system", system.DRIVE)


def ask_network() -> None:
    clear()
    say(_("All computers of an election must be on one network. Plug in a cable, or choose a Wi-Fi "
          "network."))
    while True:
        networks = list(wifi_networks().items())[:page_length() - 2]
        print()
        show_list([*(name for name, _security in networks), _("Search again"),
                   _("Advanced settings: a hidden network, or a fixed address")])
        say(describe())
        if not (answer := ask(_("Type a number. To go on as it is, press Enter"))):
            return
        index = number_in(answer, len(networks) + 2)
        if index == len(networks) + 1:
            system.run_on_console("nmtui")
            clear()
        elif index is not None and index < len(networks):
            connect(*networks[index])
