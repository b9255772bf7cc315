"""What restore.yml refuses, and what it has to do."""

import re
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from . import checks, credentials, database, takeover
from .checks import Problems
from .files import BACKUP, CONSUL, NODE, TIMER, UNITS
from .inventory import PREFIX, Cluster

# This file exists beside the inventory while the database and the nodes' data may not match.
UNFINISHED_FILE = "restore-unfinished"
# The playbook's names for the flags that the messages of teahouse-node restore suggest.
VARIABLES = {
    "--objects": f"-e {PREFIX}objects=DIRECTORY",
    "--accept-missing": f"-e {PREFIX}accept_missing=true",
}


def given(cluster: Cluster, name: str) -> Path | None:
    return cluster.path(cluster.shared(name)) if cluster.shared(name) else None


def arguments(cluster: Cluster) -> Problems:
    """Check that the operator has named a backup."""
    if cluster.shared("dump") in (None, True, ""):
        yield f"add -e {PREFIX}dump=BACKUP, or =false if MySQL has the data already"
    if cluster.shared("dump") is False and not cluster.shared("database"):
        yield f"a server with SQLite needs -e {PREFIX}dump=BACKUP"
    objects = cluster.shared("objects")
    if objects in (True, "") or (objects is None and cluster.shared("dump") is False):
        yield f"add -e {PREFIX}objects=DIRECTORY, or =false if you have none to restore"


def paths(cluster: Cluster) -> Problems:
    """Check that the parts of the backup exist."""
    for name, exists in (("dump", Path.exists), ("objects", Path.is_dir)):
        path = given(cluster, name)
        if path and not exists(path):
            yield (
                f"{PREFIX}{name}: there is no {path}. "
                f"The path is relative to the inventory's directory, {cluster.home}"
            )


def machines(cluster: Cluster) -> Problems:
    """Check that the inventory lists exactly the machines of the restored cluster."""
    for machine in cluster.machines:
        if machine.leaving:
            yield f"{machine.name}: a restore removes nothing; switch it off, and delete its line"
        elif not machine.state:
            yield f"cannot inspect {machine.name}: {machine.error}. If it is lost, replace its line"
    names = [m.name for m in cluster.machines]
    for name, member in (cluster.members or {}).items():
        if name not in names and not member["silent"]:
            yield f"{name} still runs, but has no line in the inventory; add it, or switch it off"


def keys(cluster: Cluster) -> Problems:
    """Check the keys once: a restore that was interrupted may have set the accounts aside."""
    is_resumed = (cluster.home / UNFINISHED_FILE).exists()
    return takeover.foreign_keys(cluster) if is_resumed else takeover.keys(cluster)


def restore_command(cluster: Cluster) -> list[str]:
    """Return how a command that restores the backup begins, or [] if MySQL has the data already."""
    dump, objects = given(cluster, "dump"), given(cluster, "objects")
    if dump is None:
        return []
    command = [str(cluster.tools / "teahouse-node"), "restore", str(dump)]
    if objects:
        command.append(f"--objects={objects}")
    if cluster.shared("accept_missing") or cluster.shared("objects") is False:
        command.append("--accept-missing")
    if cluster.shared("undo_all"):
        command.append("--undo-all")
    return command


def inspect(cluster: Cluster) -> tuple[str, bool]:
    """Check the backup. Return its cluster's ID, and whether MySQL has data that a node has used."""
    dsn, command = given(cluster, "database"), restore_command(cluster)
    target = f"--db=file:{dsn}" if dsn else f"--db=sqlite:{cluster.home}/build/none.db"
    if not command:
        node = cluster.tools / "teahouse-node"
        return database.run(node, "database", "cluster", target).strip(), True
    report = database.run(*command, target, "--only=database", "--replace", "--dry-run")
    (saved,) = re.findall(r"^checked .*: cluster (\S+), \d+ objects", report, re.MULTILINE)
    return saved, "there is data in the database" in report


def backup(cluster: Cluster, saved: str) -> Problems:
    """Check that the objects and the keys are those of the saved cluster."""
    objects = given(cluster, "objects")
    # A store has the directories 00 to ff. Those of a single server are below the cluster's ID.
    if objects and not any(any(store.glob("[0-9a-f]" * 2)) for store in (objects, objects / saved)):
        yield f"{objects} is not a copy of this cluster's /var/lib/teahouse-node/objects"
    authority = cluster.keys / "authority.pem"
    if not authority.exists():
        yield (
            f"restore {cluster.keys} from your backup. If the keys are lost with all machines, "
            "make new ones, which end all logins and guests: "
            f"teahouse-local keygen --dir {cluster.keys} --cluster {saved} --nodes 0 --gateways 0"
        )
    elif credentials.cluster_id(authority.read_text()) != saved:
        yield f"the data is of cluster {saved}, but the keys in {cluster.keys} are of another"


def confirmation(cluster: Cluster, is_database_used: bool) -> Problems:
    """Check that only an unused restore is replaced, unless the operator has said otherwise."""
    if cluster.shared("replace"):
        return
    occupied = [m.name for m in cluster.machines if m.state["has_data"]]
    dsn = given(cluster, "database")
    if dsn and is_database_used:
        occupied.append("the database {database} at {host}".format(**credentials.parse_dsn(dsn)))
    if occupied:
        yield (
            f"there is data on {', '.join(occupied)}. "
            f"To end all live rounds, set that data aside and restore, add -e {PREFIX}replace=true"
        )


def problems(cluster: Cluster) -> list[str]:
    try:
        found = checks.first_problems(cluster, [checks.variables], [arguments, machines], [paths])
        found = found or checks.problems(cluster, keys=keys)
        if found:
            return found
        saved, is_database_used = inspect(cluster)
        return list(backup(cluster, saved)) or list(confirmation(cluster, is_database_used))
    except (database.Error, OSError) as error:
        return [re.sub("|".join(VARIABLES), lambda flag: VARIABLES[flag[0]], str(error))]


def plan(cluster: Cluster) -> dict[str, Any]:
    """Return the problems, or else the work. load_backup.py takes it as its argument."""
    if found := problems(cluster):
        return {"problems": found}
    name = f"before-restore-{datetime.now(timezone.utc):%Y%m%dT%H%M%SZ}"
    # Consul servers that have lost their quorum would keep new ones from electing a leader.
    units = [NODE, TIMER, BACKUP] + ([CONSUL] if cluster.own_consul else [])
    return {
        "problems": [],
        **{part: str(given(cluster, part) or "") for part in ("objects", "database")},
        "restore": restore_command(cluster),
        "home": str(cluster.home),
        "node": str(cluster.tools / "teahouse-node"),
        "accounts": str(cluster.home / "accounts"),
        "archive": str(cluster.home / "build/restore.tar"),
        "fetched": str(cluster.home / "build/fetched"),
        "replacing": str(cluster.home / "build/replacing"),
        "unfinished": str(cluster.home / UNFINISHED_FILE),
        "kept_here": str(cluster.home / name),
        "kept_there": f"/var/lib/teahouse-{name}",
        "replaced": ["/var/lib/teahouse-node"] + (["/opt/consul"] if cluster.own_consul else []),
        "first": cluster.staying[0].name,
        "stop": {
            m.name: [unit for unit in units if m.runs(unit) or m.has(f"{UNITS}/{unit}")]
            for m in cluster.machines
        },
    }
