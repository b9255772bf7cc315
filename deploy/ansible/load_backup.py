"""The steps of restore.yml on the operator's computer: load_backup.py pack|carry|load PLAN.

PLAN is the result of planner/restore.py, as JSON. Each step can be repeated after an interruption.
"""

import json
import os
import shutil
import sys
import tarfile
import tempfile
from pathlib import Path
from typing import Any

from planner import credentials, database

Plan = dict[str, Any]

SCRATCH_PREFIX = "restoring-"


def private(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.mode = 0o700 if entry.isdir() else 0o600
    return entry


def pack(plan: Plan) -> None:
    """Write the first machine's data directory as a tar file: the objects, and a SQLite database."""
    target = Path(plan["archive"])
    target.parent.mkdir(exist_ok=True)
    for leftover in target.parent.glob(f"{SCRATCH_PREFIX}*"):  # from a run that was killed
        shutil.rmtree(leftover)
    shutil.rmtree(plan["fetched"], ignore_errors=True)
    Path(plan["fetched"]).mkdir()
    with tarfile.open(target, "w", dereference=True) as archive:
        if plan["restore"]:
            with tempfile.TemporaryDirectory(prefix=SCRATCH_PREFIX, dir=target.parent) as scratch:
                database.run(
                    *plan["restore"],
                    "--only=objects" if plan["database"] else "--only=objects,database",
                    f"--db=sqlite:{scratch}/teahouse.db",
                    f"--archive=folder:{scratch}/objects",
                )
                archive.add(scratch, ".", filter=private)
        elif plan["objects"]:
            archive.add(plan["objects"], "objects", filter=private)


def carry(plan: Plan) -> None:
    """Restore over a copy of the server's SQLite database, and print what that has carried over.

    The result stays until the playbook ends. It stands in for the server's database if an
    interrupted run has left the server without one. With neither, this prints nothing.
    """
    fetched, replacing = Path(plan["fetched"]), Path(plan["replacing"])
    if (fetched / "teahouse.db").exists():
        shutil.rmtree(replacing, ignore_errors=True)
        for file in fetched.iterdir():
            file.chmod(0o600)
        fetched.rename(replacing)
    if not replacing.exists():
        return
    target = f"--db=sqlite:{replacing}/teahouse.db"
    report = database.run(*plan["restore"], "--only=database", "--replace", target)
    for line in report.splitlines():
        if not line.startswith("the previous database"):  # the server keeps the original
            print(line)


def location(dsn: Path) -> dict[str, str]:
    """Return where a DSN leads, and with which TLS settings."""
    parts = credentials.parse_dsn(dsn)
    placing = ("host", "port", "database", "tls", "ssl-")
    return {name: value for name, value in parts.items() if name.startswith(placing)}


def load(plan: Plan) -> None:
    """Replace or renew what MySQL holds, and create the accounts."""
    dsn, accounts = Path(plan["database"]), Path(plan["accounts"])
    if plan["restore"]:
        command = [*plan["restore"], "--only=database", "--replace", f"--data={plan['home']}"]
    else:
        command = [plan["node"], "database", "renew", "--all-nodes-have-ended"]
    unfinished = Path(plan["unfinished"])
    is_resumed = unfinished.exists()
    unfinished.touch()
    try:
        print(database.run(*command, f"--db=file:{dsn}"), end="")
    except database.Error as error:
        is_untouched = any(text in str(error) for text in ("nothing was changed", "not renewed"))
        if is_untouched and not is_resumed:  # site.yml may start the old nodes again
            unfinished.unlink()
        raise

    if any(location(file) != location(dsn) for file in accounts.glob("*.dsn")):
        kept = Path(plan["kept_here"])
        kept.mkdir(exist_ok=True)
        accounts.rename(kept / "accounts")
        print(f"The accounts are new, because the database has moved. The old ones are in {kept}.")
    database.run(plan["node"], "database", "accounts", f"--db=file:{dsn}", f"--dir={accounts}")


if __name__ == "__main__":
    os.umask(0o077)
    try:
        {"pack": pack, "carry": carry, "load": load}[sys.argv[1]](json.loads(sys.argv[2]))
    except (database.Error, OSError) as error:
        sys.exit(str(error))
