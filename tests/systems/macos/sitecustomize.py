"""Takes from Python on Linux what it lacks on macOS. Every program with this folder in PYTHONPATH runs this first."""

import ctypes
import os
import resource
import select
import socket
import sys
import time

del select.POLLRDHUP, time.CLOCK_BOOTTIME, os.waitid, os.fdatasync, os.sched_getaffinity
socket.TCP_KEEPALIVE = socket.TCP_KEEPIDLE
del socket.TCP_KEEPIDLE, socket.SOCK_SEQPACKET

_setrlimit, _exists, _symbol = resource.setrlimit, os.path.exists, ctypes.CDLL.__getitem__
_setrlimit(resource.RLIMIT_NOFILE, (256, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))


def setrlimit(kind, limits):
    if kind == resource.RLIMIT_NOFILE and limits[0] > 1_000:
        raise ValueError("current limit exceeds maximum limit")
    _setrlimit(kind, limits)


def symbol(library, name):
    if name == "prctl":
        raise AttributeError(name)
    return _symbol(library, name)


def without_proc(event, arguments):
    if event in ("open", "os.scandir", "os.listdir") and str(arguments[0]).startswith("/proc"):
        raise FileNotFoundError(arguments[0])


resource.setrlimit = setrlimit
ctypes.CDLL.__getitem__ = symbol
os.path.exists = lambda path: not str(path).startswith("/proc") and _exists(path)
sys.addaudithook(without_proc)
