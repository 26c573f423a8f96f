"""
Mix steps over ballots of several ciphertexts (protocol-mix.md §7) for test_mix: honest ones, and
forgeries whose outputs are altered before the proof is made. A row is one ballot: (alpha, beta) of
each ElGamal ciphertext in turn. r is the re-encryption randomness, and z a Fiat-Shamir challenge.
"""
import testlib  # noqa: F401
from make.provers import Chance, layer, times   # seeded randomness; a mix step; k * G
from verify import group, mix
from verify.field import total

G, WIDTH, BOUND = group.GENERATOR, 3, 25**5
KEY, SLOPE = 1234567, 7654321                  # trustee j holds KEY + j * SLOPE; 1 and 2 mix
BALLOTS = ((BOUND - 1, 5, 0), (7, 8, 9), (0, 0, 0))
NUMBERS = (*range(12), BOUND - 1, BOUND - 2, BOUND)


def shift(row, at, by):
    """Adds a multiple of g to one element of a row."""
    row[at] = group.encode(total([(1, group.decode(row[at])), (by, G)]))


def exchange_between_rows(rows):
    rows[0][2:4], rows[1][2:4] = rows[1][2:4], rows[0][2:4]


def exchange_within_a_row(rows):
    for row in rows:
        row[0:2], row[2:4] = row[2:4], row[0:2]


def keep_the_sum(rows):
    """Would pass if the ciphertexts of a row were added up without the powers of z."""
    shift(rows[0], 3, 1)
    shift(rows[0], 5, -1)


def copy_a_row(rows):
    rows[0][:] = rows[1]


FORGERIES = {
    "wide: ciphertexts exchanged between rows": exchange_between_rows,
    "wide: ciphertexts exchanged within each row": exchange_within_a_row,
    "wide: two numbers changed and their sum kept": keep_the_sum,
    "wide: the last number changed": lambda rows: shift(rows[0], 5, 1),
    "wide: the last alpha changed": lambda rows: shift(rows[0], 4, 1),
    "wide: one ballot twice": copy_a_row,
}


def statement(chance, step, ballots):
    """The ballots, encrypted for the key that is left before this step."""
    public = {j: (total([(KEY + j * SLOPE, G)]), None) for j in range(1, 6)}
    s = mix.Statement(bytes(32), bytes(32), times(KEY), public, 0, 0, 0, 3, step, BOUND, [])
    key = mix.Place(s).before
    return s._replace(inputs=[
        tuple(e for m in ballot for r in [chance.scalar()]
              for e in (times(r), group.encode(total([(r, key), (m, G)])))) for ballot in ballots])


def as_case(what, s, made):
    return {"what": what, "election_id": s.election_id.hex(), "end": s.end.hex(), "y": s.y.hex(),
            "keys": [group.encode(key).hex() for key, _ in s.public.values()], "contest": s.contest,
            "list": s.list, "turn": s.turn, "members": s.members, "layer": s.layer,
            "bound": s.bound, "width": WIDTH, "made": made.hex(),
            "inputs": b"".join(e for ballot in s.inputs for e in ballot).hex()}


def wide_cases():
    chance = Chance("wide")

    def step(s, **how):
        return layer(chance, s, KEY + (s.layer + 1) * SLOPE, numbers=NUMBERS, **how)

    first, last = (statement(chance, k, BALLOTS) for k in (0, 1))
    yield as_case("wide and honest", first, step(first))
    yield as_case("wide, with one r for a row", first, step(first, shares_r=True))
    for what, spoil in FORGERIES.items():
        yield as_case(what, first, step(first, spoil=spoil))
    opened = step(last)
    yield as_case("wide and honest", last, opened)
    yield as_case("wide: another last number is announced", last,
                  opened[:-1] + bytes([opened[-1] ^ 1]))
    yield as_case("wide: the last step exchanges ciphertexts", last,
                  step(last, spoil=exchange_between_rows))
    too_large = statement(chance, 1, ((1, 2, BOUND),))
    yield as_case("wide: the last number reaches the bound", too_large, step(too_large))


def shows_the_permutation(case):
    """Can every row be matched to one input by the difference of its first two alphas?"""
    def differences(data, size, count):
        return sorted(group.encode(total([(1, group.decode(data[i:i + 32])),
                                          (-1, group.decode(data[i + 64:i + 96]))]))
                      for i in range(0, size * count, size))

    inputs, size = bytes.fromhex(case["inputs"]), 64 * case["width"]
    count = len(inputs) // size
    before = differences(inputs, size, count)
    return len(set(before)) == count and \
        before == differences(bytes.fromhex(case["made"]), size + 160, count)
