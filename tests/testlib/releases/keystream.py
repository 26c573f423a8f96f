"""
keystream.py: makes a stored backup compressible, by removing its keystream (online.md 6.3).

Nonces and authentication tags stay as the release wrote them, so a second call gives back the
release's bytes, and `restore` would refuse any others.
"""
import ctypes
import ctypes.util
import pathlib

BOX, FIRST_CHUNK, CHUNK_BYTES = slice(16, 96), 112, (1 << 20) + 49
NONCE, TEXT = slice(8, 32), slice(33, -16)   # within a chunk
sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
buffer, length = ctypes.create_string_buffer, ctypes.c_ulonglong


def toggle_chunk(chunk, key):
    state, text, out = buffer(64), bytes(chunk[TEXT]), buffer(len(chunk))
    sodium.crypto_secretstream_xchacha20poly1305_init_pull(state, bytes(chunk[NONCE]), key)
    sodium.crypto_secretstream_xchacha20poly1305_push(state, out, None, text, length(len(text)),
                                                      None, length(0), 0)
    chunk[TEXT] = out.raw[1:1 + len(text)]


def toggled(data, recovery_key):
    """One part of a backup, XORed with its keystream."""
    public, secret, key = buffer(32), buffer(32), buffer(32)
    sodium.sodium_init()
    sodium.crypto_box_seed_keypair(public, secret, bytes.fromhex(recovery_key))
    if sodium.crypto_box_seal_open(key, data[BOX], length(len(data[BOX])), public, secret) != 0:
        raise ValueError("a part is not for this recovery key")
    part = memoryview(bytearray(data))
    for at in range(FIRST_CHUNK, len(part), CHUNK_BYTES):
        toggle_chunk(part[at:at + CHUNK_BYTES], key)
    return bytes(part)


def toggle(folder, recovery_key):
    """Does that to every part of every backup below the folder."""
    for path in pathlib.Path(folder).glob("**/kalpis-server-*/*"):
        path.write_bytes(toggled(path.read_bytes(), recovery_key))
