"""Systole: checks one account through PAM, and looks up its groups. Needs Python 3.6.

Input, separated by NUL: authenticate or recheck, the directory of the rules or nothing for PAM's own, service, user,
client address, password, groups to look for.
Output, separated by NUL: accepted, the account's name and its groups among those; or refused or unavailable, and why.
"""
import ctypes
import grp
import os
import pwd
import resource
import signal
import sys
from typing import Any, List

PAM_USER, PAM_RHOST = 2, 4
PROMPT_ECHO_OFF, PROMPT_ECHO_ON = 1, 2
CONV_ERR = 19
# PAM_SILENT, and PAM_DISALLOW_NULL_AUTHTOK, which overrides the option nullok.
FLAGS = 0x8000 | 0x1
# Errors of a module or the system, and PAM_AUTHINFO_UNAVAIL. They say nothing about the account.
UNAVAILABLE = (1, 2, 3, 4, 5, 9, 26, 28)
# The node kills this process much earlier, unless the node has died.
LIFETIME_SECONDS = 60


class Message(ctypes.Structure):
    _fields_ = [("style", ctypes.c_int), ("text", ctypes.c_char_p)]


class Response(ctypes.Structure):
    _fields_ = [("text", ctypes.c_void_p), ("code", ctypes.c_int)]


CONVERSE = ctypes.CFUNCTYPE(ctypes.c_int, ctypes.c_int, ctypes.POINTER(ctypes.POINTER(Message)),
                            ctypes.POINTER(ctypes.c_void_p), ctypes.c_void_p)


class Conversation(ctypes.Structure):
    _fields_ = [("function", CONVERSE), ("data", ctypes.c_void_p)]


def check(mode: bytes, directory: bytes, service: bytes, *request: bytes) -> List[bytes]:
    user, address, password, *groups = request
    libc = ctypes.CDLL(None)
    libc.calloc.restype = libc.strdup.restype = ctypes.c_void_p
    pam = ctypes.CDLL("libpam.so.0", ctypes.RTLD_GLOBAL)
    pam.pam_strerror.restype = ctypes.c_char_p
    prompted = False

    def converse(count: int, messages: Any, result: Any, _: Any) -> int:
        nonlocal prompted
        styles = [messages[i].contents.style for i in range(count)]
        if PROMPT_ECHO_ON in styles or (PROMPT_ECHO_OFF in styles and not password):
            return CONV_ERR
        result[0] = libc.calloc(ctypes.c_size_t(count), ctypes.c_size_t(ctypes.sizeof(Response)))  # PAM frees it
        responses = ctypes.cast(result[0], ctypes.POINTER(Response))
        for i, style in enumerate(styles):
            if style == PROMPT_ECHO_OFF:
                responses[i].text = libc.strdup(password)
                prompted = True
        return 0

    def failure(step: bytes, code: int) -> List[bytes]:
        return [b"unavailable" if code in UNAVAILABLE else b"refused", step + b": " + pam.pam_strerror(handle, code)]

    conversation = Conversation(CONVERSE(converse), None)
    handle = ctypes.c_void_p()
    if not directory:
        code = pam.pam_start(service, user, ctypes.byref(conversation), ctypes.byref(handle))
    elif hasattr(pam, "pam_start_confdir"):
        code = pam.pam_start_confdir(service, user, ctypes.byref(conversation), directory, ctypes.byref(handle))
    else:  # before Linux-PAM 1.4; the service's own rules would clear the account's failed logins
        return look_up(user, groups)
    if code:
        return failure(b"pam_start", code)
    try:
        code = pam.pam_set_item(handle, PAM_RHOST, address)
        if mode != b"recheck":
            code = code or pam.pam_authenticate(handle, FLAGS)
            if code:
                return failure(b"pam_authenticate", code)
            if not prompted:
                return [b"refused", b"PAM accepted the account without asking for its password"]
        code = code or pam.pam_acct_mgmt(handle, FLAGS)
        if code:
            return failure(b"pam_acct_mgmt", code)
        name = ctypes.c_char_p()  # a module may have replaced it
        pam.pam_get_item(handle, PAM_USER, ctypes.byref(name))
        return look_up(name.value or user, groups)
    finally:
        pam.pam_end(handle, code)


def look_up(user: bytes, groups: Any) -> List[bytes]:
    try:
        account = pwd.getpwnam(os.fsdecode(user))
    except KeyError:
        return [b"refused", b"the name service does not know the account"]
    ids = os.getgrouplist(account.pw_name, account.pw_gid)
    return [b"accepted", os.fsencode(account.pw_name)] + [group for group in groups if is_among(group, ids)]


def is_among(group: bytes, ids: List[int]) -> bool:
    try:
        return grp.getgrnam(os.fsdecode(group)).gr_gid in ids
    except KeyError:
        return False


if __name__ == "__main__":
    signal.alarm(LIFETIME_SECONDS)
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # a core dump would contain the password
    with os.fdopen(os.dup(1), "wb") as reply:
        os.dup2(2, 1)  # what a module prints must not become the reply
        reply.write(b"\0".join(check(*sys.stdin.buffer.read().split(b"\0"))))
