"""The files that each machine should have."""

import hashlib
import json
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path

from . import credentials, game, settings
from .inventory import DEPLOY, HEADER, Cluster, Machine

UNITS = "/etc/systemd/system"
NODE, GATEWAY = "teahouse-node.service", "teahouse-gateway.service"
REGISTRY, CONSUL = "teahouse-registry.service", "consul.service"
SOCKET, TIMER = "teahouse-gateway.socket", "teahouse-backup.timer"
BACKUP = "teahouse-backup.service"
RELOAD = "reload"  # stands for the gateway's hot restart in a list of units to restart
PROGRAMS = {"node": NODE, "gateway": RELOAD, "local": REGISTRY, "bench": ""}
ROOT_TOKEN = "/etc/teahouse/admin.token"  # for the admin commands that an operator types
CERTIFICATE = ("ca.crt", "tls.key", "tls.crt")
TEMPLATES = DEPLOY / "ansible/templates"
# By default a Consul server refuses its own data after a week offline. Older ones refuse this key.
REJOIN_KEY = "server_rejoin_age_max"


@cache
def checksum(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


@dataclass(frozen=True)
class File:
    """Text, or a copy of a file on the operator's computer. A plan never holds a copy's content."""

    path: str
    text: str = ""
    source: str = ""
    owner: str = "root"
    mode: str = "0644"
    secret: bool = False  # --diff does not show it
    restarts: str = ""  # the unit that must restart when it changes

    def content(self) -> bytes:
        if not self.source:
            return self.text.encode()
        source = Path(self.source)
        if not source.exists():  # --check has not made it
            return b""
        return source.read_bytes()

    def is_on(self, machine: Machine) -> bool:
        is_program = self.mode == "0755" and Path(self.source).exists()
        if is_program:
            digest = checksum(Path(self.source))
        else:
            digest = hashlib.sha256(self.content()).hexdigest()
        return bool(machine.state["files"].get(self.path) == [digest, self.owner, self.mode])


def secret(path: str, source: Path) -> File:
    return File(path, source=str(source), owner="teahouse", mode="0600", secret=True)


def unit(name: str, old: str = "", new: str = "") -> File:
    text = (DEPLOY / "systemd" / name).read_text()
    return File(f"{UNITS}/{name}", text.replace(old, new), restarts=name)


def registry_token(cluster: Cluster) -> Path:
    if cluster.own_consul:
        return cluster.home / "consul-keys/teahouse.token"
    return cluster.path(cluster.shared("registry_token") or "keys/registry.token")


def secrets(cluster: Cluster, machine: Machine) -> list[File]:
    """Return the credentials, which processes reload without a restart."""
    own = settings.directories(cluster) | {"registry": "/etc/teahouse/registry"}
    keys = {
        "node": ["session.key", "status.token"],
        "gateway": ["session.pub", "status.token", "tls.tickets"],
        "admin": ["admin.token"],
    }
    files = []
    for role, name in credentials.identities(cluster, machine).items():
        sources = [cluster.keys / "certs" / name / f for f in CERTIFICATE]
        sources += [cluster.keys / f for f in keys.get(role, []) if (cluster.keys / f).exists()]
        files += [secret(f"{own[role]}/{source.name}", source) for source in sources]
        if role != "admin":
            files.append(secret(f"{own[role]}/registry.token", registry_token(cluster)))
    if not cluster.single:
        issued = cluster.keys / "certs" / credentials.BACKUP_NAME
        files += [secret(f"{credentials.BACKUP_DIRECTORY}/{f}", issued / f) for f in CERTIFICATE]
    if (cluster.keys / "admin.token").exists():  # a program reads only its own user's secrets
        files.append(replace(secret(ROOT_TOKEN, cluster.keys / "admin.token"), owner="root"))
    if cluster.shared("database"):
        files.append(secret(f"{own['node']}/db.dsn", cluster.home / "accounts/service.dsn"))
    if password := cluster.shared("redis_password"):
        files.append(secret(f"{own['node']}/redis.password", cluster.path(password)))
    for path, source in machine.variables.get("files", {}).items():
        files.append(secret(path, cluster.path(source)))
    return files


def consul_name(machine: Machine) -> str:
    return str(machine.state.get("consul", {}).get("name") or machine.name)


@cache
def has_rejoin_key(program: Path) -> bool:
    return REJOIN_KEY.encode() in program.read_bytes()


def limits_rejoin(cluster: Cluster, machine: Machine) -> bool:
    """Report whether Consul knows REJOIN_KEY. Its binary may not run on this computer."""
    if program := cluster.shared("consul"):
        return has_rejoin_key(cluster.path(program))
    return bool(machine.state["consul"].get("limits_rejoin", True))


def consul(cluster: Cluster, machine: Machine) -> list[File]:
    """Return the files of Consul's agent."""
    server = machine in cluster.consul_servers
    lines = [
        HEADER,
        f"server = {json.dumps(server)}",
        f"bootstrap_expect = {3 if server else 0}",
        f'node_name = "{consul_name(machine)}"',
        f'bind_addr = "{machine.address}"',
        'data_dir = "/opt/consul"',
        "disable_update_check = true",
        "ports { http = 8510, dns = -1, serf_wan = -1, grpc_tls = -1 }",
    ]
    if server and limits_rejoin(cluster, machine):
        lines.append(f'{REJOIN_KEY} = "87600h"')
    peers = [m.endpoint(8301) for m in cluster.consul_servers]
    private = secret("/etc/consul.d/secrets.json", cluster.home / "consul-keys/secrets.json")
    files = [
        File(f"{UNITS}/{CONSUL}", (TEMPLATES / CONSUL).read_text(), restarts=CONSUL),
        replace(private, owner="consul", restarts=CONSUL),
        # Secret, because a consul.hcl that was written by hand contains Consul's secrets.
        File("/etc/consul.d/consul.hcl", "\n".join(lines) + "\n", secret=True, restarts=CONSUL),
        # The agent reads this only at startup, so a change needs no restart.
        File("/etc/consul.d/join.hcl", f"retry_join = {json.dumps(peers)}\n"),
    ]
    if program := cluster.shared("consul"):
        source = str(cluster.path(program))
        files.append(File("/usr/bin/consul", source=source, mode="0755", restarts=CONSUL))
    return files


def node_program(cluster: Cluster) -> Path:
    directory = cluster.home / "build" if game.is_go(cluster.game) else cluster.programs
    return directory / "teahouse-node"


def services(cluster: Cluster, machine: Machine) -> list[File]:
    """Return the programs and units."""
    working = f"WorkingDirectory={game.directory(cluster.game)}\n" if cluster.game else ""
    files = [unit(NODE, "[Service]\n", f"[Service]\n{working}"), unit(GATEWAY)]
    for name, restarts in PROGRAMS.items():
        source = node_program(cluster) if name == "node" else cluster.programs / f"teahouse-{name}"
        files.append(
            File(f"/usr/bin/{source.name}", source=str(source), mode="0755", restarts=restarts)
        )
    if settings.has_socket(cluster, machine):
        files.append(unit(SOCKET, "7700", str(settings.port(cluster, machine))))
    if cluster.hosts_registry(machine):
        files.append(unit(REGISTRY, "127.0.0.1:8500", cluster.registry.split("//")[1]))
    return files
