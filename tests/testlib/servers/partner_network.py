"""
partner_network.py: network namespaces with a delay between them, and their DNS.

Host i has the address 10.77.0.i, and this process's namespace is host 254.  Each has a TUN device,
and a router process carries the packets, because a kernel may lack netem.  Packets from or to host
254 are neither delayed nor cut off.  Call network.enter first.
"""
import collections
import contextlib
import ctypes
import fcntl
import json
import os
import select
import socket
import socketserver
import struct
import subprocess
import sys
import tempfile
import threading
import time

PREFIX, HUB = "10.77.0.", 254
CLONE_NEWNET, TUNSETIFF, TUN_WITHOUT_HEADER = 0x40000000, 0x400454ca, 0x1001
LIBC = ctypes.CDLL(None, use_errno=True)


def checked(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def own_namespace():
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


def make_device(host):
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", b"", TUN_WITHOUT_HEADER))
    subprocess.run(["ip", "-batch", "-"], text=True, check=True, input=(
        f"link set lo up\naddr add {PREFIX}{host}/24 dev tun0\n"
        "link set tun0 up mtu 9000 txqueuelen 10000\n"))
    return device


class Query(socketserver.BaseRequestHandler):
    """A name has the address of the longest domain in `server.domains` that it lies under."""

    def handle(self):
        query, channel = self.request
        labels, at = [], 12   # the question follows the 12-byte DNS header
        while query[at]:
            labels.append(query[at + 1:at + 1 + query[at]].decode().lower())
            at += 1 + query[at]
        found = [self.server.domains[name] for i in range(len(labels))
                 if (name := ".".join(labels[i:])) in self.server.domains]
        is_answered = bool(found) and query[at + 1:at + 3] == b"\0\1"   # type A
        head = struct.pack(">5H", 0x8180 if found else 0x8183, 1, is_answered, 0, 0)
        record = (struct.pack(">3HIH", 0xc00c, 1, 1, 0, 4) + socket.inet_aton(found[0])
                  if is_answered else b"")   # 0xc00c points to the question's name
        channel.sendto(query[:2] + head + query[12:at + 5] + record, self.client_address)


class Network:
    """Hosts count from 1.  delay_ms applies in each direction."""

    def __init__(self, count, delay_ms):
        if not os.environ.get("KALPIS_NETWORK"):
            raise RuntimeError("call network.enter first")
        self.spaces, devices = {HUB: own_namespace()}, {HUB: make_device(HUB)}
        for host in range(1, count + 1):
            with self.inside(HUB):
                checked(LIBC.unshare(CLONE_NEWNET))
                self.spaces[host], devices[host] = own_namespace(), make_device(host)
        self.router = subprocess.Popen(
            [sys.executable, "-B", __file__, json.dumps(list(devices.items())), str(delay_ms)],
            pass_fds=list(devices.values()), stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        for device in devices.values():
            os.close(device)
        self.dns = socketserver.UDPServer((self.address(HUB), 53), Query)
        self.domains = self.dns.domains = {}
        threading.Thread(target=self.dns.serve_forever, daemon=True).start()
        self.resolver = tempfile.NamedTemporaryFile("w")
        os.chmod(self.resolver.name, 0o644)   # servers run as other users
        print("nameserver", self.address(HUB), file=self.resolver, flush=True)
        subprocess.run(["mount", "--bind", self.resolver.name, "/etc/resolv.conf"], check=True)

    @staticmethod
    def address(host):
        return PREFIX + str(host)

    @contextlib.contextmanager
    def inside(self, host):
        """The sockets and processes that this thread creates meanwhile belong to that host."""
        before = own_namespace()
        try:
            checked(LIBC.setns(self.spaces[host], CLONE_NEWNET))
            yield
        finally:
            checked(LIBC.setns(before, CLONE_NEWNET))
            os.close(before)

    def drop(self, pairs):
        """From now on, exactly the packets of these (sender, receiver) pairs are lost."""
        self.router.stdin.write(json.dumps(list(pairs)).encode() + b"\n")
        self.router.stdin.flush()
        self.router.stdout.readline()

    def stop(self):
        self.dns.shutdown()
        self.dns.server_close()
        self.router.communicate()
        subprocess.run(["umount", "-l", "/etc/resolv.conf"], check=True)
        self.resolver.close()
        for space in self.spaces.values():
            os.close(space)


def route(devices, delay_s):
    """Runs until standard input ends."""
    hosts, late, lost = {fd: host for host, fd in devices.items()}, collections.deque(), []
    while True:
        wait = max(0, late[0][0] - time.monotonic()) if late else None
        for fd in select.select([0, *hosts], [], [], wait)[0]:
            packet = os.read(fd, 65536)
            if fd == 0 and not packet:
                return
            if fd == 0:
                lost = json.loads(packet)
                print(flush=True)
            elif packet[0] >> 4 == 4 and (receiver := packet[19]) in devices:   # IPv4 destination
                if HUB in (hosts[fd], receiver):
                    os.write(devices[receiver], packet)
                elif [hosts[fd], receiver] not in lost:
                    late.append((time.monotonic() + delay_s, devices[receiver], packet))
        while late and late[0][0] <= time.monotonic():
            os.write(*late.popleft()[1:])


if __name__ == "__main__":
    route(dict(json.loads(sys.argv[1])), int(sys.argv[2]) / 1000)
