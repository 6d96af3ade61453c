"""Prints as JSON what the role must know about this host, and changes nothing. The argument is the host's inventory name."""

import glob
import hashlib
import ipaddress
import json
import os
import re
import socket
import subprocess
import sys
import time

STATE = "/var/lib/pve-cluster/"
JOIN_SECONDS = 180


def run(*words):
    """Even /etc/pve is read by a program with a time limit, because it can hang."""
    result = subprocess.run(("timeout", "--signal=KILL", "60") + words, capture_output=True, text=True, check=False)
    if result.returncode < 0 or result.returncode == 137:
        sys.exit(f"'{' '.join(words)}' hangs; run 'quorate doctor' there")
    return result


def read(path):
    try:
        with open(path, "rb") as file:
            return file.read()
    except FileNotFoundError:
        return None


def package(name):
    """Returns dpkg's status of a package, or nothing if it is absent or one of Quorate's placeholders."""
    status, _, version = run("dpkg-query", "-W", "-f", "${db:Status-Status} ${Version}", name).stdout.partition(" ")
    return "" if status in ("not-installed", "config-files") or version.startswith("0+quorate") else status


def resolves(name):
    try:
        return any(not ipaddress.ip_address(entry[4][0]).is_loopback for entry in socket.getaddrinfo(name, None))
    except socket.gaierror:
        return False


def await_join():
    """During a join the files say nothing about its outcome. quorate-api finishes an interrupted one, or rolls it back."""
    deadline = time.monotonic() + JOIN_SECONDS
    while os.path.exists(STATE + "join.json"):
        if time.monotonic() > deadline:
            sys.exit("a join is unfinished; run 'quorate doctor' there")
        time.sleep(1)


def corosync_conf():
    shared = run("cat", "/etc/pve/corosync.conf")
    if shared.returncode == 0:
        return shared.stdout
    local = read("/etc/corosync/corosync.conf")
    return None if local is None else local.decode(errors="replace")


def examine():
    await_join()
    name = socket.gethostname().split(".")[0]
    conf = corosync_conf()
    key = read("/etc/corosync/authkey")

    def values(setting):
        return re.findall(rf"^\s*{setting}\s*:\s*(\S+)", conf or "", re.MULTILINE)

    def is_active(unit):
        return run("systemctl", "is-active", unit).returncode == 0

    answer = None if conf is None else run("quorate", "status", "--json", "--timeout", "30")
    members = json.loads(answer.stdout)["members"] if answer and answer.returncode == 0 else []
    return {
        "host": sys.argv[1],
        "name": name,
        "resolves": resolves(name),
        "package": package("quorate"),
        "proxmox": bool(package("pve-cluster") or package("quorate-proxmox")),
        "replaced": [each for each in ("corosync", "corosync-qdevice", "corosync-qnetd") if package(each)],
        "cluster": "" if conf is None else (values("cluster_name") or ["(no name)"])[0],
        # This much of the hash tells two clusters of the same name apart, and is of no use against the key.
        "key": "" if key is None else hashlib.sha256(key).hexdigest()[:8],
        "version": int((values("config_version") or [0])[0]),
        "nodes": values("name"),
        "qdevice": bool(values("model")),
        "closed_database": os.path.exists(STATE + "config.db") and run("test", "-L", "/etc/pve/local").returncode != 0,
        "running": is_active("corosync"),
        "quorate": bool(members),
        "online": [member["name"] for member in members],
        "qnetd": is_active("corosync-qnetd"),
        "served": [re.sub(r".*/cluster-|\.crt$", "", path) for path in glob.glob("/etc/corosync/qnetd/nssdb/cluster-*.crt")],
    }


if os.geteuid() != 0:
    sys.exit("the role needs root; set 'become: true'")
print(json.dumps(examine()))
