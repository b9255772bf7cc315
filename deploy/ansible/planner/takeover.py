"""Reasons to refuse an inventory that would damage what the machines already run."""

import re
from collections.abc import Iterator
from pathlib import Path

from . import credentials, files, settings
from .inventory import HEADER, PREFIX, ROLES, Cluster, Machine, as_list, parse_settings

Problems = Iterator[str]

GUIDE_KEYS = "/root/teahouse"  # where the one-server guide keeps the keys
KEY_FILES = (
    "session.key",
    "session.pub",
    "registry.token",
    "status.token",
    "admin.token",
    "tls.tickets",
)
FIREWALL_FILE = "/etc/nftables.conf"
# Matches the lines of the firewalls that Debian, the guides and the playbook install.
KNOWN_RULE = re.compile(
    r"|}|flush ruleset|(delete )?table inet (filter|teahouse)( {)?|chain \w+ {|type \w+ hook .*"
    r"|ct state established,related accept|iif lo accept|meta l4proto { icmp, ipv6-icmp } accept"
    r"|ip6 saddr fe80::/10 udp dport 546 accept|tcp dport { \d+, 443 } accept"
    r"|(fib daddr type local )?tcp dport 80 redirect to :443"
    r"|ip6? saddr \S+ .* { 7700, 7701, 7780, 7781, 8300, 8301(, 8500)? } accept"
)
# The main package in a Go program's build information; library/teahouse_state.py reads the same.
GO_PACKAGE = re.compile(rb"\xe6path\t([^\n]+)\nmod\t")


def installed(cluster: Cluster) -> list[Machine]:
    return [m for m in cluster.machines if m.installed]


def key_holder(cluster: Cluster) -> Machine | None:
    """Return the machine on which the one-server guide has left the CA."""
    return next((m for m in installed(cluster) if m.has(f"{GUIDE_KEYS}/authority.pem")), None)


def identity(cluster: Cluster) -> Problems:
    """Check that every line names the node that its machine runs."""
    members = cluster.members or {}
    for machine in cluster.machines:
        name = credentials.node_name(machine)
        is_taken = machine.name in members and not members[machine.name]["silent"]
        if machine.installed and name is None:
            yield f"{machine.name}: its teahouse.yaml is invalid, or not from a guide; correct it"
        elif machine.installed and name != machine.name:
            yield f"the machine of {machine.name} runs {name}; its line must have that name"
        elif machine.state and not machine.installed and is_taken:
            yield f"{machine.name} already runs on another machine; give this one a new name"


def foreign_keys(cluster: Cluster) -> Problems:
    """Check that the machines trust the operator's CA, if there is one."""
    authority = cluster.keys / "authority.pem"
    if not authority.exists():
        return
    ours = set(credentials.certificates(authority.read_text()))
    for machine in installed(cluster):
        if ours.isdisjoint(credentials.certificates(credentials.trusted(machine))):
            yield (
                f"{machine.name} belongs to another cluster or CA than the keys in {cluster.keys}; "
                "if its own keys are lost, move that directory away and run recover.yml"
            )


def keys(cluster: Cluster) -> Problems:
    """Check that the operator has the cluster's keys, so that the playbook replaces none."""

    def remedy(directory: str) -> str:
        return f"restore {cluster.home / directory} from your backup, or run recover.yml"

    yield from foreign_keys(cluster)
    has_keys = all((cluster.keys / name).exists() for name in ("authority.pem", "session.key"))
    for machine in installed(cluster):
        if not has_keys and key_holder(cluster) is None:
            yield f"the cluster's keys are missing; {remedy('keys')}"
        on_mysql = str(machine.current["node"].get("db")).startswith("file:")
        if on_mysql and not (cluster.home / "accounts/service.dsn").exists():
            yield f"the database accounts are missing; {remedy('accounts')}"
    for machine in cluster.staying if cluster.own_consul else []:
        origin = machine.state["consul"]["origin"]
        if origin == "other":
            yield f"{machine.name} has a Consul agent of yours; name it in {PREFIX}registry"
        if origin == "playbook" and not (cluster.home / "consul-keys/secrets.json").exists():
            yield f"Consul's secrets are missing; {remedy('consul-keys')}"


def layout(cluster: Cluster) -> Problems:
    """Check that no machine would lose its data, its database or its registry."""
    standalone = [m for m in installed(cluster) if m.standalone]
    if cluster.growing and cluster.single:
        yield "grow.yml needs an inventory of at least three machines"
    if cluster.growing and not installed(cluster):
        yield "no machine has an installation to grow; run site.yml"
    if cluster.growing and cluster.registry.startswith("teahouse:") and not cluster.single:
        yield f"grow.yml needs Consul; remove {PREFIX}registry, or name a Consul agent in it"
    if standalone and len(installed(cluster)) > 1:
        yield f"{standalone[0].name} is a single server, but other machines have installations too"
    for machine in standalone:
        if machine.leaving:
            yield f"{machine.name} has the only copy of the data, and cannot be removed"
        elif not cluster.single and not cluster.growing:
            yield f"{machine.name} is a single server; run grow.yml to give it more machines"
    for machine in installed(cluster):
        if machine.leaving or machine.standalone != cluster.single:
            continue
        now, wanted = machine.current["node"], settings.wanted(cluster, machine)["node"]
        if now.get("db") != wanted["db"]:
            yield f"{machine.name} would get another database; check {PREFIX}database"
        if now.get("registry") != wanted["registry"]:
            yield f"the registry cannot change; set {PREFIX}registry: {now.get('registry')}"
    if cluster.single and len(standalone) < len(installed(cluster)):
        yield "a cluster cannot become a single server; list at least three machines that stay"


def removals(cluster: Cluster) -> Problems:
    """Check that nothing depends on a machine that leaves."""
    for machine in installed(cluster):
        if not machine.leaving:
            continue
        if cluster.hosts_registry(machine):
            yield f"{machine.name} runs the registry, and cannot be removed"
        for domain in machine.named_domains:
            if domain not in machine.served_domains:
                continue
            if not any(domain in m.served_domains for m in cluster.staying):
                yield f"only {machine.name} serves {domain}; first let another machine serve it"
            elif machine.has_record(domain):
                yield f"{domain} leads to {machine.name}; first delete that address record"


def losses(cluster: Cluster) -> Problems:
    """Check that the inventory has everything that was set up by hand."""
    for machine in cluster.staying:
        if HEADER not in machine.text(FIREWALL_FILE):
            yield from lost_rules(cluster, machine)
        if machine.installed and cluster.shared("game") is None:
            yield from lost_game(cluster, machine)
        if machine.by_hand and cluster.growing and machine.standalone:
            yield f"first let site.yml take over {machine.name}, with an inventory of it alone"
        elif machine.by_hand:
            yield from lost_settings(cluster, machine)
            yield from lost_secrets(cluster, machine)


def go_package(program: Path) -> str:
    found = GO_PACKAGE.search(program.read_bytes())
    return found[1].decode() if found else ""


def lost_game(cluster: Cluster, machine: Machine) -> Problems:
    package = machine.state["node_package"]
    has_script = "game" in machine.current["node"] and "game" not in settings.given(machine)["node"]
    has_go_game = package and package != go_package(cluster.programs / "teahouse-node")
    if has_script or has_go_game:
        yield f"{machine.name} runs a game; set {PREFIX}game to its project, or to false to drop it"


def lost_settings(cluster: Cluster, machine: Machine) -> Problems:
    wanted = parse_settings(settings.render(settings.wanted(cluster, machine)))
    replaced = ["game", "queues", "web"] if cluster.shared("game") is not None else []
    if cluster.shared("redis"):  # it holds nothing that the nodes cannot rebuild
        replaced.append("redis")
    for role in ROLES:
        for name, value in machine.current[role].items():
            if name not in replaced and as_list(value) != as_list(wanted[role].get(name)):
                variable = name if name in ("domain", "redis") else "settings"
                yield f"{machine.name} has the setting {role}.{name}; copy it to {PREFIX}{variable}"
    socket = re.search(r"ListenStream=(.*)", machine.text(f"{files.UNITS}/{files.SOCKET}"))
    in_use = socket and files.SOCKET in machine.state["enabled"]
    if socket and in_use and socket[1] != str(settings.port(cluster, machine)):
        yield f"{machine.name} listens on {socket[1]}; set {PREFIX}port"


def lost_secrets(cluster: Cluster, machine: Machine) -> Problems:
    there = machine.state["files"]
    for file in files.secrets(cluster, machine):
        source = Path(file.source)
        if source.name not in ("session.key", "session.pub", "service.dsn"):
            continue
        if source.exists():
            digest = files.checksum(source)
        else:
            digest = there.get(f"{GUIDE_KEYS}/{source.name}", [""])[0]
            source = Path(GUIDE_KEYS, source.name)
        if file.path in there and there[file.path][0] != digest:
            yield f"{file.path} on {machine.name} differs from {source}; copy it there"


def lost_rules(cluster: Cluster, machine: Machine) -> Problems:
    if not machine.variables.get("firewall", True):
        return
    kept = [*machine.variables.get("firewall_rules", [])]
    kept.append(f"tcp dport {{ {', '.join(map(str, machine.state['ssh_ports']))} }} accept")
    if settings.is_public(cluster, machine):
        kept.append(f"tcp dport {settings.port(cluster, machine)} accept")
    for line in machine.text(FIREWALL_FILE).splitlines():
        rule = " ".join(line.partition("#")[0].split())
        if rule not in kept and not KNOWN_RULE.fullmatch(rule):
            yield (
                f'{machine.name} has the firewall rule "{rule}"; '
                f"copy it to {PREFIX}firewall_rules, or set {PREFIX}firewall: false"
            )
