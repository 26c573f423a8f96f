"""
Verifies one trustee's mix step ("layer"). The symbols and clause numbers are those of
protocol-mix.md.
"""
import functools
import typing

from . import group
from .decryption import lagrange
from .errors import require
from .field import total
from .hashing import h2s, h64, u8, u32, x
from .limits import MIX_LIST

ROW, HEAD = 7 * 32, 11 * 32   # bytes of a mix step: per ballot, and fixed
WIDE_LIST = 1024        # the limit on ballots per list, with long rankings


class Statement(typing.NamedTuple):
    """The public inputs of a mix step."""
    election_id: bytes
    end: bytes              # id of the block that ended the election
    y: bytes                # the election public key
    public: dict            # by trustee: its verification key Y_j, and the encoding
    contest: int
    list: int               # which of the contest's lists of ballots
    turn: int               # the attempt to mix, from 0
    members: int            # bit j - 1: trustee j
    layer: int              # the step within that attempt, from 0
    bound: int              # S: an upper bound on each plaintext
    inputs: list            # for each ballot, the encoded alpha and beta of its w ciphertexts


class Place:
    """§1: the trustee who makes this step, and the keys before and after it."""

    def __init__(self, s):
        members = [j for j in range(1, 14) if s.members >> (j - 1) & 1]
        require(s.members >> 13 == 0 and s.layer < len(members), "nobody makes this layer")
        keys = [group.decode(s.y)]
        for j in members:
            keys.append(total([(1, keys[-1]), (-lagrange(j, members), s.public[j][0])]))
        require([group.is_identity(k) for k in keys[1:]] == [False] * (len(members) - 1) + [True],
                "the members' keys do not add up to the key")
        self.trustee = members[s.layer]
        self.weight = lagrange(self.trustee, members)
        self.before, self.after = keys[s.layer:s.layer + 2]
        self.is_last = s.layer + 1 == len(members)


@functools.lru_cache(maxsize=MIX_LIST + 1)
def base(i):
    """§2: the generator F_i."""
    return group.derive(x(64, "mix-generator", group.NAME, u32(i)))


def _cut(data):
    return [data[i:i + 32] for i in range(0, len(data), 32)]


# 3.2
def digest(s, place, rows):
    """The digest D. Each row begins with its outputs and its commitment c."""
    size = len(s.inputs[0])
    return h64("mix-1", group.NAME, s.election_id, s.end, s.y, u32(s.contest), u32(s.list),
               u8(s.turn), u32(s.members), u8(s.layer), u8(place.trustee),
               group.encode(place.before), group.encode(place.after), u32(len(rows)),
               *(e for pair in s.inputs for e in pair), *(e for r in rows for e in r[:size]),
               *(r[size] for r in rows))


def weights(d, n):   # the challenges u_1 to u_n, from the digest d
    return [h2s("mix-u", d, u32(i + 1)) for i in range(n)]


def challenge_of(d, rows, t):
    return h2s("mix-2", d, *(r[3] for r in rows), *t, *(r[4] for r in rows))


def list_max(width):   # width: ciphertexts per ballot
    return MIX_LIST if width == 1 else WIDE_LIST


def fold(ballot, z):
    """7.3: combines a ballot's ciphertexts into one."""
    if len(ballot) == 2:
        return tuple(ballot)
    return tuple(group.encode(total([(pow(z, k, group.Q), group.decode(e))
                                     for k, e in enumerate(ballot[half::2])])) for half in (0, 1))


def check(s, data):
    """§4, §7: verifies the step. Returns the outputs, and in the last step the plaintexts."""
    n, place = len(s.inputs), Place(s)
    w = len(s.inputs[0]) // 2 if n else 1
    size = ROW + 64 * (w - 1)
    require(0 < n <= list_max(w), "a list has no ballots, or too many")
    require(len(data) == n * size + HEAD + (4 * n * w if place.is_last else 0),
            "a layer has a wrong length")
    rows = [_cut(data[i:i + size]) for i in range(0, n * size, size)]
    head = _cut(data[n * size:n * size + HEAD])
    d = digest(s, place, rows)
    z = h2s("mix-z", d)
    outputs = [tuple(r[:2 * w]) for r in rows]
    folded = [[*fold(r[:2 * w], z), *r[2 * w:]] for r in rows]
    _equations(s._replace(inputs=[fold(ballot, z) for ballot in s.inputs]), place, folded, head,
               weights(d, n), challenge_of(d, folded, head[:6]))
    tail = data[n * size + HEAD:]
    numbers = [int.from_bytes(tail[i:i + 4], "big") for i in range(0, len(tail), 4)]
    for number, beta in zip(numbers, (e for ballot in outputs for e in ballot[1::2])):
        require(number < s.bound, "a number is no ranking")
        require(group.is_equal(group.decode(beta), total([(number, group.GENERATOR)])),
                "(8): a number differs from the decrypted value")
    return outputs, numbers


def _equations(s, place, rows, head, u, challenge):
    n, g = len(rows), group.GENERATOR
    alpha, beta = ([group.decode(pair[k]) for pair in s.inputs] for k in (0, 1))
    new_alpha, new_beta, c, chain, t_chain = ([group.decode(r[k]) for r in rows] for k in range(5))
    s_chain, s_u = ([group.scalar(r[k]) for r in rows] for k in (5, 6))
    t, answers = [group.decode(e) for e in head[:6]], [group.scalar(e) for e in head[6:]]
    s1, s2, s3, s4, s5 = answers
    product = 1
    for k in u:
        product = product * k % group.Q
    a, b = total(list(zip(u, alpha))), total(list(zip(u, beta)))
    bases = [base(i + 1) for i in range(n)]
    right = [
        [(s1, g)] + [(-challenge, e) for e in c] + [(challenge, e) for e in bases],
        [(s2, g), (-challenge, chain[-1]), (challenge * product, base(0))],
        [(s3, g)] + list(zip(s_u, bases)) + [(-challenge * k, e) for k, e in zip(u, c)],
        [(-s4, g), (-challenge, a)] + list(zip(s_u, new_alpha)),
        [(-s4, place.after), (s5 * place.weight, a), (-challenge, b)] + list(zip(s_u, new_beta)),
        [(s5, g), (-challenge, s.public[place.trustee][0])]]
    for i, terms in enumerate(right):
        require(group.is_equal(t[i], total(terms)), f"({i + 1}) of a layer does not hold")
    for i in range(n):
        before = chain[i - 1] if i else base(0)
        require(group.is_equal(t_chain[i], total(
            [(s_chain[i], g), (s_u[i], before), (-challenge, chain[i])])),
            "(7) of a layer does not hold")
