"""What restore.yml refuses, and what it has to do."""

import shutil
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from . import checks, credentials, database, takeover
from .checks import Problems
from .files import CONSUL, NODE, TIMER, UNITS
from .inventory import PREFIX, Cluster

# This file exists beside the inventory while the database and the nodes' data may not match.
UNFINISHED_FILE = "restore-unfinished"
# The checksums of the tables as the last restore left them.
LOADED_FILE = "build/restore.checksums"


def given(cluster: Cluster, name: str) -> Path | None:
    return cluster.path(cluster.shared(name)) if cluster.shared(name) else None


def arguments(cluster: Cluster) -> Problems:
    """Check that the operator has decided on each part of the backup."""
    for name, usage in (
        ("dump", "FILE, or =false if MySQL has the data already"),
        ("objects", "DIRECTORY, or =false if you have none to restore"),
    ):
        if cluster.shared(name) in (None, True, ""):
            yield f"add -e {PREFIX}{name}={usage}"
    if not cluster.shared("database") and cluster.shared("dump") is False:
        yield f"a server with SQLite needs -e {PREFIX}dump=FILE"
    if cluster.shared("database") and not all(map(shutil.which, database.CLIENTS)):
        yield "this computer needs mariadb and mariadb-dump: apt install mariadb-client"


def paths(cluster: Cluster) -> Problems:
    """Check that the parts of the backup exist."""
    for name, kind, exists in (
        ("dump", "file", Path.is_file),
        ("objects", "directory", Path.is_dir),
    ):
        path = given(cluster, name)
        if path and not exists(path):
            yield (
                f"{PREFIX}{name}: there is no {kind} {path}. "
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


def saved_cluster(cluster: Cluster) -> str:
    """Return the ID of the cluster whose data is to be restored."""
    dump, dsn = given(cluster, "dump"), given(cluster, "database")
    if dump is None:
        if found := dsn and database.cluster_on_server(dsn):
            return found
        raise database.Error(f"the database holds no cluster; add -e {PREFIX}dump=FILE")
    if dsn and database.is_sqlite(dump):
        raise database.Error(f"{dump} is of SQLite; restore one server, and then run grow.yml")
    if not dsn and not database.is_sqlite(dump):
        raise database.Error(f"{dump} is not a SQLite file; a MySQL dump needs {PREFIX}database")
    return database.cluster_in_sql(dump) if dsn else database.cluster_in_sqlite(dump)


def backup(cluster: Cluster) -> Problems:
    """Check that the backup is whole, and belongs to the keys."""
    saved, objects = saved_cluster(cluster), given(cluster, "objects")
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


def database_has_data(cluster: Cluster, dsn: Path) -> bool:
    """Return whether the database holds more than what the last restore left in it."""
    if not database.tables(dsn):
        return False
    loaded = cluster.home / LOADED_FILE
    return not loaded.exists() or loaded.read_text() != database.checksums(dsn)


def confirmation(cluster: Cluster) -> Problems:
    """Check that only an unused restore is replaced, unless the operator has said otherwise."""
    if cluster.shared("replace"):
        return
    occupied = [m.name for m in cluster.machines if m.state["has_data"]]
    dsn = given(cluster, "database")
    if dsn and database_has_data(cluster, dsn):
        occupied.append("the database {database} at {host}".format(**credentials.parse_dsn(dsn)))
    if occupied:
        yield (
            f"there is data on {', '.join(occupied)}. "
            f"To end all live rounds, set that data aside and restore, add -e {PREFIX}replace=true"
        )


def problems(cluster: Cluster) -> list[str]:
    try:
        return (
            checks.first_problems(cluster, [checks.variables], [arguments, machines], [paths])
            or checks.problems(cluster, keys=keys)
            or checks.first_problems(cluster, [backup], [confirmation])
        )
    except (database.Error, OSError) as error:
        return [str(error)]


def plan(cluster: Cluster) -> dict[str, Any]:
    """Return the problems, or else the work. load_backup.py takes it as its argument."""
    if found := problems(cluster):
        return {"problems": found}
    name = f"before-restore-{datetime.now(timezone.utc):%Y%m%dT%H%M%SZ}"
    # Consul servers that have lost their quorum would keep new ones from electing a leader.
    units = [NODE, TIMER, CONSUL] if cluster.own_consul else [NODE, TIMER]
    return {
        "problems": [],
        **{part: str(given(cluster, part) or "") for part in ("dump", "objects", "database")},
        "node": str(cluster.tools / "teahouse-node"),
        "accounts": str(cluster.home / "accounts"),
        "archive": str(cluster.home / "build/restore.tar"),
        "unfinished": str(cluster.home / UNFINISHED_FILE),
        "loaded": str(cluster.home / LOADED_FILE),
        "kept_here": str(cluster.home / name),
        "kept_there": f"/var/lib/teahouse-{name}",
        "replaced": ["/var/lib/teahouse-node"] + (["/opt/consul"] if cluster.own_consul else []),
        "first": cluster.staying[0].name,
        "stop": {
            m.name: [unit for unit in units if m.runs(unit) or m.has(f"{UNITS}/{unit}")]
            for m in cluster.machines
        },
    }
