"""costly_pictures.py: files of under 1 MiB that make a decoder use much memory or time."""
import struct
import zlib

SEQUENTIAL, PROGRESSIVE = 0xC9, 0xCA   # with arithmetic coding


def segment(marker, data):
    return struct.pack(">BBH", 0xFF, marker, len(data) + 2) + data


def scan(components, first=0, last=0, bits=0):
    return segment(0xDA, bytes([len(components), *(b for c in components for b in (c, 0)),
                                first, last, bits]))


def jpeg(width, height, components, scans, coding=PROGRESSIVE):
    """Arithmetic coding needs no data: a scan without any is read as zeros."""
    frame = struct.pack(">BHHB", 8, height, width, components) + b"".join(
        bytes([c, 0x11, 0]) for c in range(1, components + 1))
    return (b"\xff\xd8" + segment(0xDB, bytes([0] + [1] * 64)) + segment(coding, frame) +
            scans + b"\xff\xd9")


def chunk(kind, data):
    return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))


def zeros(mebibytes):
    """A zlib stream, made without compressing all of it."""
    packer = zlib.compressobj(9)
    first, block = (packer.compress(bytes(1 << 20)) + packer.flush(zlib.Z_FULL_FLUSH)
                    for _ in range(2))
    checksum = struct.pack(">HH", (mebibytes << 20) % 65521, 1)
    return first + block * (mebibytes - 1) + packer.flush()[:-4] + checksum


def png(width, height, data, extra=b"", depth=8, colour=6, is_interlaced=False):
    header = struct.pack(">IIBBBBB", width, height, depth, colour, 0, 0, is_interlaced)
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + extra + chunk(b"IDAT", data) +
            chunk(b"IEND", b""))


def must_be_refused():
    return {"coefficients": jpeg(10400, 10400, 3, scan([1, 2, 3])),
            "scans": jpeg(2000, 2000, 1, scan([1]) * 5000)}


def must_be_read():
    text, pixel = zlib.compress(b"x" * 7_000_000), zlib.compress(bytes(5))
    return {"comments": png(1, 1, pixel, chunk(b"zTXt", b"Title\0\0" + text) * 140),
            "translations": png(1, 1, pixel, chunk(b"iTXt", b"Title\0\1\0\0\0" + text) * 140)}


def near_the_limits():
    """Whether these are read in time depends on the machine."""
    return {"refinements": jpeg(8900, 8900, 1, scan([1]) + scan([1], 1, 63, 0x10) * 63),
            "panorama": jpeg(65500, 1020, 4, scan([1, 2, 3, 4], 0, 63), SEQUENTIAL),
            "deep": png(6320, 6320, zeros(305), depth=16, is_interlaced=True),
            "surplus": png(1, 1, zeros(950))}
