"""The settings of each machine."""

import json
import re
from typing import Any

from . import game
from .inventory import (
    DEPLOY,
    HEADER,
    HTTPS_PORT,
    ROLES,
    Cluster,
    Machine,
    Settings,
    by_role,
    parse_settings,
)

# The playbook decides these, and the inventory may not.
FIXED = {
    "admin-cert",
    "advertise",
    "certs",
    "data",
    "db",
    "expect",
    "link",
    "registry",
    "registry-token-file",
    "token-key-file",
    "token-public-file",
}
DEFAULT_PORT = 7700
FIRST_UNPRIVILEGED_PORT = 1024


def directories(cluster: Cluster) -> dict[str, str]:
    """Return the directory of each role's credentials."""
    if cluster.single:
        names = {"node": "node-1", "gateway": "gateway-1", "admin": "operator"}
    else:
        names = {"node": "node", "gateway": "gateway", "admin": "admin"}
    return {role: f"/etc/teahouse/{name}" for role, name in names.items()}


def port(cluster: Cluster, machine: Machine) -> int:
    """Return the port for players."""
    default = HTTPS_PORT if cluster.domains(machine) else DEFAULT_PORT
    return int(machine.variables.get("port", default))


def has_socket(cluster: Cluster, machine: Machine) -> bool:
    return port(cluster, machine) < FIRST_UNPRIVILEGED_PORT


def has_domain(cluster: Cluster) -> bool:
    return any(m.variables.get("domain") for m in cluster.staying)


def is_public(cluster: Cluster, machine: Machine) -> bool:
    """Report whether the gateway is public. If one has a domain, those without TLS are private."""
    if "port" in machine.variables or cluster.domains(machine):
        return True
    return not has_domain(cluster)


def given(machine: Machine) -> Settings:
    """Return the settings that the inventory names."""
    shared = by_role(machine.variables.get("settings", {}))
    own = by_role(machine.variables.get("own_settings", {}))
    return {role: shared[role] | own[role] for role in ROLES}


def layout(cluster: Cluster, machine: Machine) -> Settings:
    """Return the paths and addresses. One server has those of the one-server guide."""
    settings = parse_settings((DEPLOY / "systemd/one-server.yaml").read_text())
    node, gateway = settings["node"], settings["gateway"]
    own = directories(cluster)
    for role, status_port in (("node", 7780), ("gateway", 7781)):
        settings[role] |= {
            "registry": cluster.registry,
            "certs": own[role],
            "registry-token-file": f"{own[role]}/registry.token",
            "status": f"127.0.0.1:{status_port}",
        }
        if not cluster.single:
            settings[role]["status"] = machine.endpoint(status_port)
            settings[role]["status-token-file"] = f"{own[role]}/status.token"
    node["token-key-file"] = f"{own['node']}/session.key"
    gateway["token-public-file"] = f"{own['gateway']}/session.pub"
    gateway["admin-cert"] = own["admin"]
    if not cluster.single:
        node |= {"expect": 3, "data": "/var/lib/teahouse-node", "link": machine.endpoint(7701)}
        del node["archive"]

    listen_port = DEFAULT_PORT if has_socket(cluster, machine) else port(cluster, machine)
    if has_domain(cluster) and not cluster.single and "port" not in machine.variables:
        gateway["listen"] = machine.endpoint(listen_port)
    else:
        gateway["listen"] = f"0.0.0.0:{listen_port}"
    if not cluster.single and not has_domain(cluster):  # clients can move to the other gateways
        gateway |= {"drain-delay": "5s", "drain": "60s"}

    gateway["domain"] = cluster.domains(machine)
    if not gateway["domain"]:
        del gateway["domain"], gateway["acme-folder"], gateway["tls-only"]
    return settings


def wanted(cluster: Cluster, machine: Machine) -> Settings:
    """Return all settings of a machine."""
    settings = layout(cluster, machine)
    node, gateway = settings["node"], settings["gateway"]
    secrets = directories(cluster)["node"]
    if cluster.shared("database"):
        node["db"] = f"file:{secrets}/db.dsn"
    if cluster.shared("redis"):
        node["redis"] = cluster.shared("redis")
    if cluster.shared("redis_password"):
        node["redis-password-file"] = f"{secrets}/redis.password"
    if project := cluster.game:
        installed = game.directory(project)
        if worker := game.command(project):
            node["game"] = [worker]
        if (project / "queues.json").is_file():
            node["queues"] = f"{installed}/queues.json"
        if (project / "web").is_dir():
            gateway["web"] = f"{installed}/web"

    for role, values in given(machine).items():
        settings[role] |= values
    if has_domain(cluster) and "domain" not in gateway:  # shared settings for the domain's gateway
        unused = ("acme-",) if "tls-cert" in gateway else ("acme-", "tls-")
        settings["gateway"] = {k: v for k, v in gateway.items() if not k.startswith(unused)}
    has_tls = gateway.get("domain") or gateway.get("tls-cert")
    if has_tls and not cluster.single:
        tickets = f"{directories(cluster)['gateway']}/tls.tickets"
        settings["gateway"].setdefault("tls-tickets", tickets)
    return settings


def render(settings: Settings) -> str:
    lines = [HEADER]
    for role in ROLES:
        lines.append(f"{role}:")
        for name, value in sorted(settings[role].items()):
            lines.append(f"  {name}: {json.dumps(value, ensure_ascii=False, default=str)}")
    return "\n".join(lines) + "\n"


def may_hold_secret(text: str) -> bool:
    """Report whether settings contain a URL with a password, or a query other than tls=false."""
    return re.search(r"://[^/\s]*:[^/\s]*@|://\S*\?(?!tls=false(?![\w&]))", text) is not None


def local(address: Any) -> str:
    """Return where a process on the same machine reaches a listener."""
    return re.sub(r"^(0\.0\.0\.0|\[::\])?:", "127.0.0.1:", str(address))


def admin_command(gateway: dict[str, Any]) -> list[str]:
    """Return the start of an admin command on the machine of a gateway with these settings."""
    # A release that needs no token ignores the variable, and so does not miss the file.
    token = f"TEAHOUSE_ADMIN_TOKEN_FILE={gateway.get('admin-cert')}/admin.token"
    command = ["runuser", "-u", "teahouse", "--", "env", token, "teahouse-local", "admin"]
    command += ["--server", local(gateway.get("admin", ""))]
    if gateway.get("admin-token-file"):
        command += ["--token-file", gateway["admin-token-file"]]
    return command
