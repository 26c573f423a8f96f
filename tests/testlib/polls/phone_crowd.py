"""
phone_crowd.py ADDRESS PHONES SLOW: simulated visitors of a test's public page.

Each phone loads the whole page every ten seconds. Half of the slow connections send a request one
byte at a time, and half read a page that slowly; each connects again when it is closed. It prints
"ready" once all have connected, and its figures as JSON when standard input ends.
"""
import asyncio
import collections
import contextlib
import json
import os
import resource
import socket
import sys
import time
import urllib.parse

RELOAD_S, BYTE_S, LONGEST_S = 10, 2, 600
REQUEST = b"GET / HTTP/1.1\r\nHost: hall\r\nConnection: close\r\n\r\n"
figures, seconds, connected = collections.Counter(), [], set()


@contextlib.asynccontextmanager
async def connection(place, visitor, receive_bytes=1 << 18):
    with socket.socket() as s:
        s.setblocking(False)
        s.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, receive_bytes)
        await asyncio.get_running_loop().sock_connect(s, place)
        connected.add(visitor)
        yield s


async def load_page(place, visitor):
    loop, begun, page = asyncio.get_running_loop(), time.monotonic(), bytearray()
    async with connection(place, visitor) as s:
        await loop.sock_sendall(s, REQUEST)
        while piece := await loop.sock_recv(s, 1 << 18):
            page += piece
    is_whole = page.startswith(b"HTTP/1.1 200") and page.endswith(b"</html>\n")
    figures["pages" if is_whole else "failed"] += 1
    seconds.append(time.monotonic() - begun)


async def phone(place, visitor, delay_s):
    await asyncio.sleep(delay_s)
    for _ in range(LONGEST_S // RELOAD_S):
        try:
            await load_page(place, visitor)
        except OSError:
            figures["failed"] += 1
        await asyncio.sleep(RELOAD_S)


async def slow(place, visitor, delay_s, is_reader):
    loop = asyncio.get_running_loop()
    await asyncio.sleep(delay_s)
    for _ in range(LONGEST_S // BYTE_S):
        with contextlib.suppress(OSError):
            async with connection(place, visitor, 1024) as s:
                figures["slow"] += 1
                if is_reader:
                    await loop.sock_sendall(s, REQUEST)
                for byte in REQUEST[:-1]:
                    await (loop.sock_recv(s, 1) if is_reader else
                           loop.sock_sendall(s, bytes([byte])))
                    await asyncio.sleep(BYTE_S)
        await asyncio.sleep(0.1)


async def main(address, phones, slows):
    url = urllib.parse.urlsplit(address)
    place = (url.hostname, url.port)
    visitors = [*(phone(place, i, RELOAD_S * i / phones) for i in range(phones)),
                *(slow(place, phones + i, RELOAD_S * i / slows, i % 2) for i in range(slows))]
    tasks = list(map(asyncio.create_task, visitors))
    while len(connected) < len(tasks) and not any(task.done() for task in tasks):
        await asyncio.sleep(0.1)
    print("ready" if len(connected) == len(tasks) else "failed", flush=True)
    await asyncio.to_thread(sys.stdin.read)
    print(json.dumps({"pages": 0, "failed": 0, **figures,
                      "page_s": sorted(seconds)[len(seconds) // 2]}))


most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
os.nice(5)   # real phones have their own processors
asyncio.run(main(sys.argv[1], int(sys.argv[2]), int(sys.argv[3])))
