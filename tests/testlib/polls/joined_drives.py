"""
joined_drives.py: the town of joined_election.py, with a simulated drive (drive.py) in each
computer: `person.computer.drive`.
"""
from testlib.drive import Drive
from testlib.polls import joined_election


class Computer(joined_election.Computer):
    def __init__(self, town, number):
        super().__init__(town, number)
        self.drive = self.make_drive(f"{town.root}/drive-{number}")

    def make_drive(self, path):
        return Drive(path)

    def command(self, *words, **options):
        line = super().command(*words, **options)
        at = line.index("LC_ALL=C")
        return [*line[:at], *map("=".join, self.drive.env.items()), *line[at:]]


class Town(joined_election.Town):
    Computer = Computer

    def set_delay(self, ms):
        """Each sync on every computer takes this long from now on."""
        for person in self.people:
            person.computer.drive.set_delay(ms)
