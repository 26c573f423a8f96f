#!/usr/bin/env python3
"""
tcp_forwarder.py: forwards connections on loopback. Tests cut them by ending this process.

    tcp_forwarder.py PORT...

It forwards 127.0.0.2:PORT to 127.0.0.1:PORT, and prints "ready".
"""
import asyncio
import sys

NEAR, FAR = "127.0.0.2", "127.0.0.1"
CHUNK = 65536


async def carry(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    try:
        while data := await reader.read(CHUNK):
            writer.write(data)
            await writer.drain()
    except OSError:
        pass
    finally:
        writer.close()


async def plug_in(port: int) -> None:
    async def connection(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            far_reader, far_writer = await asyncio.open_connection(FAR, port)
        except OSError:
            writer.close()
            return
        await asyncio.gather(carry(reader, far_writer), carry(far_reader, writer))

    await asyncio.start_server(connection, NEAR, port)


async def main() -> None:
    for port in sys.argv[1:]:
        await plug_in(int(port))
    print("ready", flush=True)
    await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main())
