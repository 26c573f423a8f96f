"""
power_cut.py: a drive (drive.py) that keeps only what was synced when its power is cut.

A thread sees each sync before it returns. It remembers a file's bytes, or a folder's entries.
Nothing else is safe: syncing a file does not keep its name, nor syncing a folder its files' bytes.
"""
import collections
import contextlib
import ctypes
import fcntl
import os
import resource
import shutil
import stat
import threading
import time

from testlib import read, write_file
from testlib.drive import Drive

FIRST_DESCRIPTOR = 1024   # select() needs the lower ones


class Inode:
    """It is held open, so that no other file gets its number."""

    def __init__(self, fd):
        self.fd = fcntl.fcntl(fd, fcntl.F_DUPFD_CLOEXEC, FIRST_DESCRIPTOR)
        self.path, self.kind = f"/proc/self/fd/{self.fd}", stat.S_IFMT(os.fstat(fd).st_mode)
        self.entries, self.data = {}, None


class VolatileDrive(Drive):
    """`proc` returns the /proc of the processes that use it, and `folders` are on it. They must
    be empty at first. `synced` counts the syncs of each path. Once `halts_at` is true of
    one, no sync returns until the power is cut."""

    def __init__(self, path, proc, folders):
        super().__init__(path)
        self.proc, self.folders, self.halts_at, self.is_halted = proc, folders, None, False
        self.inodes, self.synced, self.lock = {}, collections.Counter(), threading.Lock()
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
        self.shared.is_watched = 1
        threading.Thread(target=self.watch, daemon=True).start()

    def inode(self, path, flags=os.O_NOFOLLOW):
        fd = os.open(path, os.O_PATH | flags)
        try:
            info = os.fstat(fd)
            if (key := (info.st_dev, info.st_ino)) not in self.inodes:
                self.inodes[key] = Inode(fd)
            return self.inodes[key]
        finally:
            os.close(fd)

    def entries_now(self, folder):
        """Lists it again if an entry is renamed meanwhile."""
        for _ in range(1000):
            with contextlib.suppress(FileNotFoundError):
                return {name: self.inode(f"{folder.path}/{name}")
                        for name in os.listdir(folder.path)}
        return {}

    def keep(self, inode):
        if inode.kind == stat.S_IFDIR:
            inode.entries = self.entries_now(inode)
        elif inode.kind == stat.S_IFREG:
            inode.data = read(inode.path)

    def keep_all(self):
        waiting = [self.inode(folder) for folder in self.folders]
        while waiting:
            self.keep(inode := waiting.pop())
            waiting += inode.entries.values()

    def serve(self, index):
        thread, fd = divmod(self.shared.request[index], 1 << 32)
        leased = None
        with contextlib.suppress(OSError):   # it has been killed, and its sync did not happen
            if ctypes.c_int32(fd).value < 0:
                self.keep_all()
            elif thread:
                inode = self.inode(f"{self.proc()}/{thread}/fd/{fd}", 0)
                path = os.readlink(inode.path)
                if self.halts_at and self.halts_at(path):
                    self.is_halted = True
                    return
                self.synced[path] += 1
                try:
                    os.close(os.open(inode.path, os.O_RDONLY | os.O_NONBLOCK))
                    self.keep(inode)
                except BlockingIOError:
                    leased = inode   # it can be read only once its writer has closed it
        self.shared.request[index] = 0
        if leased:
            self.keep(leased)

    def watch(self):
        while self.shared.is_watched:
            for index, request in enumerate(self.shared.request[:]):
                if request:
                    with self.lock:
                        if self.shared.request[index] and not self.is_halted:
                            self.serve(index)
            time.sleep(0.004)

    def close(self):
        with self.lock:
            self.shared.is_watched = 0
            self.forget()

    def forget(self):
        self.halts_at, self.is_halted = None, False
        ctypes.memset(self.shared.request, 0, ctypes.sizeof(self.shared.request))
        while self.inodes:
            os.close(self.inodes.popitem()[1].fd)

    def rebuild(self, path, folder, made, rng):
        """Returns how many files have lost bytes."""
        lost = 0
        for name, inode in sorted(folder.entries.items()):
            to, info = f"{path}/{name}", os.fstat(inode.fd)
            if inode.kind == stat.S_IFDIR:
                os.mkdir(to, stat.S_IMODE(info.st_mode))
                lost += self.rebuild(to, inode, made, rng)
            elif inode.kind == stat.S_IFLNK:
                os.symlink(os.readlink("", dir_fd=inode.fd), to)
            elif inode in made:
                os.link(made[inode], to)
            elif inode.kind == stat.S_IFREG:
                now, data = read(inode.path), inode.data
                if data is None:
                    half = now[:len(now) // 2]
                    data = rng.choice([b"", half, bytes(len(now)), half.ljust(len(now), b"\0")])
                write_file(made.setdefault(inode, to), data)
                os.chmod(to, stat.S_IMODE(info.st_mode))
                os.utime(to, ns=(info.st_atime_ns, info.st_mtime_ns))
                lost += data != now
        return lost

    def cut_power(self, rng, keeps_names):
        """Call it once all its processes are dead. A file that was never synced becomes empty,
        short, or partly or wholly zeros. With `keeps_names`, the folders' entries survive without
        a sync, as a journal may make them. Returns how many files have lost bytes."""
        with self.lock:
            roots = [self.inode(folder) for folder in self.folders]
            waiting = [*roots] if keeps_names else []
            while waiting:
                if (inode := waiting.pop()).kind == stat.S_IFDIR:
                    self.keep(inode)
                    waiting += inode.entries.values()
            lost = 0
            for path, root in zip(self.folders, roots):
                shutil.rmtree(path)
                os.mkdir(path)
                lost += self.rebuild(path, root, {}, rng)
            self.forget()
            self.keep_all()
            return lost
