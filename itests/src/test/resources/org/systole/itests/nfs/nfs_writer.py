"""Writes files through libnfs until it is killed, and prints "SHA256 NAME" for each one that the server has synced.

A name is PREFIX-ATTEMPT-NUMBER-SIZE.
Usage: nfs_writer.py URL PREFIX
"""

import ctypes
import hashlib
import itertools
import os
import signal
import sys
import time

SIZES = (1, 4096, 70_000, 33, 300_000, 9000, 512, 20_000) * 3 + (1_200_000,)
# libnfs 4.0 cannot encode an NFS 4 request of more than 4 KiB.
CHUNK = 3 * 1024
TIMEOUT_SECONDS = 5
# Limits the rate, because the test bed's disks are small.
PAUSE_SECONDS = 0.03


class Url(ctypes.Structure):
    _fields_ = [("server", ctypes.c_char_p), ("path", ctypes.c_char_p), ("file", ctypes.c_char_p)]


class Connection:
    """One mount. It does not reconnect, because libnfs would not resend the writes that a failed server had cached."""

    def __init__(self, url):
        self.library = ctypes.CDLL("libnfs.so.13")
        self.library.nfs_init_context.restype = ctypes.c_void_p
        self.library.nfs_parse_url_dir.restype = ctypes.POINTER(Url)
        self.library.nfs_get_error.restype = ctypes.c_char_p
        self.context = ctypes.c_void_p(self.library.nfs_init_context())
        parsed = self.library.nfs_parse_url_dir(self.context, url.encode()).contents
        self.library.nfs_set_autoreconnect(self.context, 0)
        self.call("nfs_mount", parsed.server, parsed.path)

    def call(self, function, *arguments):
        signal.alarm(TIMEOUT_SECONDS)
        result = getattr(self.library, function)(self.context, *arguments)
        if result < 0:
            raise OSError(f"{function}: {self.library.nfs_get_error(self.context)}")
        return result

    def store(self, name, content):
        file = ctypes.c_void_p()
        self.call("nfs_open2", f"/{name}".encode(), os.O_WRONLY | os.O_CREAT, 0o644, ctypes.byref(file))
        offset = 0
        while offset < len(content):
            chunk = content[offset:offset + CHUNK]
            offset += self.call("nfs_pwrite", file, ctypes.c_uint64(offset), ctypes.c_uint64(len(chunk)), chunk)
        self.call("nfs_fsync", file)
        self.call("nfs_close", file)


def write_until_error(url, prefix):
    connection = Connection(url)
    for number, size in enumerate(itertools.cycle(SIZES)):
        name, content = f"{prefix}-{number}-{size}", os.urandom(size)
        connection.store(name, content)
        print(hashlib.sha256(content).hexdigest(), name, flush=True)
        time.sleep(PAUSE_SECONDS)


def main(url, prefix):
    for attempt in itertools.count():
        # The alarm ends a process that waits for a server without power.
        if os.fork() == 0:
            try:
                write_until_error(url, f"{prefix}-{attempt}")
            except OSError as error:
                sys.exit(str(error))
        os.wait()
        time.sleep(0.5)


if __name__ == "__main__":
    main(*sys.argv[1:])
