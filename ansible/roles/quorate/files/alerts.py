"""Makes the cluster's alert targets match the JSON list on standard input, and prints a line for each change.

With the argument --check it only prints the lines. No secret appears in the output, or on a command line.
"""

import json
import os
import subprocess
import sys
import tempfile

TYPES = ("command", "mail", "webhook")


def stored_targets():
    """'quorate alerts list' hides URLs and headers, so only the file shows whether they have changed."""
    if not os.path.islink("/etc/pve/local"):
        sys.exit("/etc/pve is not mounted; run 'quorate doctor'")
    try:
        with open("/etc/pve/priv/alerts.json", encoding="utf-8") as file:
            return {target["name"]: target for target in json.loads(file.read() or "{}").get("targets", [])}
    except FileNotFoundError:
        return {}


def template(wanted):
    # Ansible may have turned a text that looks like JSON into an object.
    body = wanted.get("template") or ""
    return body if isinstance(body, str) else json.dumps(body)


def headers(wanted):
    given = wanted.get("headers") or []
    return [given] if isinstance(given, str) else given


def matches(wanted, stored):
    heartbeat = wanted.get("heartbeat", 60 if wanted.get("format") == "healthchecks" else 0)
    return (
        {kind: wanted[kind] for kind in TYPES if kind in wanted} == {stored["type"].lower(): stored["destination"]}
        and headers(wanted) == stored.get("headers", [])
        and wanted.get("format", "") == stored.get("format", "")
        and template(wanted) == stored.get("template", "")
        and int(heartbeat) == stored.get("heartbeat_seconds", 0)
    )


def alerts(*words):
    """Runs 'quorate alerts', and returns its error message, or nothing if it succeeds."""
    result = subprocess.run(("quorate", "alerts") + words, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    return "" if result.returncode == 0 else result.stderr.strip() or f"exit status {result.returncode}"


def add(wanted):
    options = [f"--{key}={wanted[key]}" for key in TYPES + ("format", "heartbeat") if key in wanted]
    options += [f"--header={header}" for header in headers(wanted)]
    with tempfile.TemporaryDirectory(dir="/run") as private:
        if template(wanted):
            with open(f"{private}/template", "w", encoding="utf-8") as file:
                file.write(template(wanted))
            options.append(f"--template={private}/template")
        with open(f"{private}/options", "w", encoding="utf-8") as file:
            # An argument file has the quoting of JSON strings.
            file.writelines(json.dumps(option, ensure_ascii=False) + "\n" for option in options)
        return alerts("add", f"@{private}/options", "--", wanted["name"])


def update(wanted):
    # There is no command that changes a target. 'add' validates its options before it finds the name taken or the list full, so trying
    # it first keeps a mistake from costing the target that works.
    error = add(wanted)
    if "cannot have the same name" in error or "a cluster has at most" in error:
        return alerts("remove", "--", wanted["name"]) or add(wanted)
    return error


def remove(wanted):
    return alerts("remove", "--", wanted["name"])


def main():
    stored = stored_targets()
    # Removals come first, because the number of targets is limited.
    for given in sorted(json.load(sys.stdin), key=lambda target: target.get("state") != "absent"):
        wanted = {key: value for key, value in given.items() if value not in (None, "")}
        name = wanted["name"] = str(given["name"])
        if wanted.get("state") == "absent":
            change = remove if name in stored else None
        elif name in stored:
            change = None if matches(wanted, stored[name]) else update
        else:
            change = add
        if change:
            error = "" if "--check" in sys.argv else change(wanted)
            if error:
                sys.exit(f"cannot {change.__name__} the target '{name}': {error}")
            print(change.__name__, name)


main()
