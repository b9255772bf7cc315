"""What recover.yml copies back from the machines, and how it replaces their CA."""

from dataclasses import asdict
from pathlib import Path
from typing import Any

from . import checks, credentials, files, takeover
from .checks import Problems
from .credentials import trusted
from .inventory import Cluster, Machine


def directories(machine: Machine) -> dict[str, str]:
    """Return the directory of each certificate that a machine has now, by ROLE/NAME."""
    node, gateway = machine.current["node"], machine.current["gateway"]
    named = {
        f"node/{machine.name}": str(node.get("certs")),
        f"gateway/{machine.gateway}": str(gateway.get("certs")),
        f"node/{credentials.BACKUP_NAME}": credentials.BACKUP_DIRECTORY,
        "admin/operator": str(gateway.get("admin-cert")),
        "registry/registry": "/etc/teahouse/registry",
    }
    return {name: path for name, path in named.items() if machine.has(f"{path}/tls.crt")}


def origins(cluster: Cluster, machine: Machine) -> dict[str, Path]:
    """Return the machine's secrets, each with the file that site.yml has copied it from."""
    node, gateway = (machine.current[role].get("certs") for role in ("node", "gateway"))
    found = {
        f"{node}/session.key": cluster.keys / "session.key",
        f"{node}/status.token": cluster.keys / "status.token",
        f"{gateway}/session.pub": cluster.keys / "session.pub",
        f"{gateway}/tls.tickets": cluster.keys / "tls.tickets",
        files.ROOT_TOKEN: cluster.keys / "admin.token",
        f"{node}/registry.token": files.registry_token(cluster),
        f"{node}/db.dsn": cluster.home / "accounts/service.dsn",
        "/etc/consul.d/secrets.json": cluster.home / "consul-keys/secrets.json",
    }
    if password := cluster.shared("redis_password"):
        found[f"{node}/redis.password"] = cluster.path(password)
    for path, source in machine.variables.get("files", {}).items():
        found[path] = cluster.path(source)
    return {path: source for path, source in found.items() if machine.has(path)}


def missing(cluster: Cluster) -> dict[Path, list[tuple[Machine, str]]]:
    """Return the files that the operator lacks, with their copies on the machines."""
    copies: dict[Path, list[tuple[Machine, str]]] = {}
    for machine in takeover.installed(cluster):
        for path, source in origins(cluster, machine).items():
            if not source.exists():
                copies.setdefault(source, []).append((machine, path))
    return copies


def machines(cluster: Cluster) -> Problems:
    """Check that the new CA reaches every machine, because it locks the others out."""
    for machine in cluster.machines:
        if not machine.state:
            yield from checks.unreachable(cluster, machine)
    for name in cluster.members or {}:
        if name not in [m.name for m in cluster.machines]:
            yield f"{name} is a member of the cluster; add its line to the inventory"


def one_cluster(cluster: Cluster) -> Problems:
    """Check that the machines, and any keys on this computer, belong together."""
    ids = {m.name: credentials.cluster_id(trusted(m)) for m in takeover.installed(cluster)}
    begun = cluster.keys / "next/authority.pem"
    if not ids:
        yield "no machine has an installation; to put a backup on blank machines, run restore.yml"
    elif len(set(ids.values())) > 1:
        yield f"the machines belong to different clusters: {ids}"
    elif begun.exists() and credentials.cluster_id(begun.read_text()) not in ids.values():
        yield f"{begun.parent} belongs to another cluster; move it away"
    if holder := takeover.key_holder(cluster):
        yield f"{holder.name} still has the keys in {takeover.GUIDE_KEYS}; run site.yml instead"
    yield from takeover.foreign_keys(cluster)


def agreement(cluster: Cluster) -> Problems:
    """Check that the copies of a secret are equal, as they are not in the middle of a rotation."""
    for source, copies in missing(cluster).items():
        if len({machine.state["files"][path][0] for machine, path in copies}) > 1:
            yield f"{copies[0][1]} differs between the machines; copy the right one to {source}"


def lost_files(cluster: Cluster) -> dict[str, Any]:
    """Return the problems, or else the argument of tasks/fetch.yml."""
    if problems := checks.first_problems(
        cluster,
        [checks.variables],
        [checks.values],
        [checks.shape, machines],
        [takeover.identity],
        [one_cluster],
        [agreement],
    ):
        return {"problems": problems}
    first = {source: copies[0] for source, copies in missing(cluster).items()}
    fetch = [{"host": m.name, "path": path, "to": str(to)} for to, (m, path) in first.items()]
    return {"problems": [], "fetch": fetch}


def completeness(cluster: Cluster) -> Problems:
    """Check that site.yml will lose nothing to an inventory that was written from memory."""
    for machine in cluster.staying:
        if machine.installed:
            yield from takeover.lost_settings(cluster, machine)
            yield from takeover.lost_secrets(cluster, machine)
            yield from takeover.lost_rules(cluster, machine)


def steps(machine: Machine, new: Path) -> dict[str, list[dict[str, Any]]]:
    """Return the files of each step. Processes in consecutive steps accept each other."""

    def everywhere(name: str, source: str) -> list[dict[str, Any]]:
        return [
            asdict(files.secret(f"{path}/{name}", new / source.format(process.split("/")[1])))
            for process, path in directories(machine).items()
        ]

    return {
        "trust_both": everywhere("ca.crt", "both.crt"),
        "certificates": everywhere("tls.key", "certs/{}/tls.key")
        + everywhere("tls.crt", "certs/{}/tls.crt"),
        "trust_new": everywhere("ca.crt", "certs/{}/ca.crt"),
    }


def rotation(cluster: Cluster) -> dict[str, Any]:
    """Return the problems, or else the replacement of the CA. The lost files must be back."""
    if (cluster.keys / "authority.pem").exists():
        return {"problems": [], "machines": {}}
    problems = checks.problems(cluster, keys=one_cluster)
    installed = takeover.installed(cluster)
    old = {text for m in installed for text in credentials.certificates(trusted(m))}
    return {
        "problems": problems or checks.first_problems(cluster, [completeness]),
        "machines": {m.name: steps(m, cluster.keys / "next") for m in installed},
        "directory": str(cluster.keys),
        "program": str(cluster.tools / "teahouse-local"),
        "cluster": credentials.cluster_id(trusted(installed[0])),
        "old": "\n".join(sorted(old)),
        "certificates": sorted({name for m in installed for name in directories(m)}),
    }
