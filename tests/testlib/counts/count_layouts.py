"""Writes rankings of three candidates, given as indices, in the layout of each known export."""
NAMES = ("Ada", "Ben", "Zoë")
ORDINALS = ("1st", "2nd", "3rd")


def ranks(order, marks="123", blank=""):
    return ",".join(marks[order.index(i)] if i in order else blank for i in range(3))


def choices(order, blank=""):
    return ",".join([NAMES[i] for i in order] + [blank] * (3 - len(order)))


def numbers(order, separator):
    return separator.join(str(i + 1) for i in order)


def layout(head, line, tail=""):
    return lambda orders: "\n".join([head.format(n=len(orders)),
                                     *(line(i, o) for i, o in enumerate(orders, 1)), tail])


LAYOUTS = {
    "droop": layout("3 2", lambda i, o: f"(p{i}) {numbers(o, ' ')} 0", "0\nAda\nBen\nZoë\nBoard\n"),
    "preflib": layout("# DATA TYPE: toi\n# NUMBER VOTERS: {n}\n# ALTERNATIVE NAME 1: Ada\n"
                      "# ALTERNATIVE NAME 2: Ben\n# ALTERNATIVE NAME 3: Zoë",
                      lambda i, o: f"1: {numbers(o, ',')}"),
    "old_preflib": layout("3\n1,Ada\n2,Ben\n3,Zoë\n{n},{n},{n}",
                          lambda i, o: "1,{" + numbers(o, "},{") + "}"),
    "google_grid": layout("Timestamp,Email Address,Board [Ada],Board [Ben],Board [Zoë],Any ideas?",
                          lambda i, o: f"3/1/2026 10:00,m{i}@example.org,{ranks(o, ORDINALS)},Tea"),
    "google_choices": layout("Timestamp," + ",".join(f"Board [{x} choice]" for x in ORDINALS),
                             lambda i, o: f"3/1/2026 10:00,{choices(o)}"),
    "microsoft_forms": layout("ID,Start time,Completion time,Email,Name,Rank the candidates",
                              lambda i, o: f"{i},3/1/26 10:00,3/1/26 10:01,anonymous,," +
                              "".join(NAMES[k] + ";" for k in o)),
    "bettervoting": layout("ballot_id,precinct,Ada,Ben,Zoë,overvote_rank,has_duplicate_rank",
                           lambda i, o: f"b-{i},,{ranks(o, blank='0')},,FALSE"),
    "rctab": layout("CVR Provider,Contest Id,Tabulator Id,Record Id,Precinct,Rank 1,Rank 2,Rank 3",
                    lambda i, o: f"dominion,7,{i // 4},{i % 4},North,{choices(o, 'undervote')}"),
    "ess": layout("Cast Vote Record," + ",".join(f"Ward 3 Choice {n} (4{n})" for n in "123"),
                  lambda i, o: f"{i},{choices(o, 'undervote')}"),
}
