"""What the playbooks have to do, as plain data."""

from dataclasses import asdict
from typing import Any

from . import checks, credentials, files, game, matches, restore, settings, takeover
from .files import CONSUL, GATEWAY, NODE, REGISTRY, RELOAD, SOCKET, TIMER, UNITS, File
from .inventory import SETTINGS_FILE, Cluster, Machine, as_list, parse_settings

# Lists the restarts that a rollout has not done yet, so that the next run does them.
PENDING_FILE = "/etc/teahouse/pending"
PACKAGES = {"nft": "nftables", "rsync": "rsync"}

Plan = dict[str, Any]


def preparation(cluster: Cluster) -> Plan:
    """Return the problems, or else the work on the operator's computer."""
    if (cluster.home / restore.UNFINISHED_FILE).exists():
        return {"problems": ["a restore has not finished; run restore.yml again"]}
    if problems := checks.problems(cluster):
        return {"problems": problems}
    holder = takeover.key_holder(cluster)
    guided = [m.name for m in cluster.staying if m.state["consul"]["origin"] == "guide"]
    database = cluster.shared("database")
    texts = [m.text(SETTINGS_FILE) + str(m.variables) for m in cluster.staying]
    gateways = [settings.wanted(cluster, m)["gateway"] for m in cluster.staying]
    shares_tickets = any(gateway.get("tls-tickets") for gateway in gateways)
    return {
        "problems": [],
        "home": str(cluster.home),
        "tools": str(cluster.tools),
        "key_holder": holder.name if holder else "",
        "fetch": guide_keys(cluster, holder) if holder else [],
        "certificates": credentials.due(cluster),
        "adds_ticket_key": shares_tickets and credentials.needs_ticket_key(cluster),
        "own_consul": cluster.own_consul,
        "consul_by_hand": guided[:1],
        "database": str(cluster.path(database)) if database else "",
        "game": str(cluster.game or ""),
        "go_game": game.is_go(cluster.game),
        "goarch": checks.ARCHITECTURES[cluster.staying[0].state["architecture"]][0],
        "secret_settings": any(settings.may_hold_secret(text) for text in texts),
    }


def guide_keys(cluster: Cluster, holder: Machine) -> list[dict[str, str]]:
    """Return the argument of tasks/fetch.yml for the keys of the one-server guide."""
    if (cluster.keys / "authority.pem").exists():
        return []
    paths = {f: f"{takeover.GUIDE_KEYS}/{f}" for f in (*takeover.KEY_FILES, "authority.pem")}
    return [
        {"host": holder.name, "path": path, "to": str(cluster.keys / name)}
        for name, path in paths.items()
        if holder.has(path)
    ]


def outdated(machine: Machine, wanted: list[File]) -> list[File]:
    return [file for file in wanted if not file.is_on(machine)]


def split(wanted: list[File]) -> Plan:
    """Return the arguments of tasks/write.yml."""
    return {
        "programs": [asdict(file) for file in wanted if file.mode == "0755"],
        "texts": [asdict(file) for file in wanted if file.mode != "0755"],
    }


def units(cluster: Cluster, machine: Machine) -> list[str]:
    """Return the units that run on a machine, in the order in which they start."""
    wanted = {
        CONSUL: cluster.own_consul,
        REGISTRY: cluster.hosts_registry(machine),
        NODE: True,
        SOCKET: settings.has_socket(cluster, machine),
        GATEWAY: True,
    }
    return [name for name, is_wanted in wanted.items() if is_wanted]


def setup(cluster: Cluster, machine: Machine) -> Plan:
    """Return what all machines can do at once, because it interrupts nothing."""
    wanted = files.secrets(cluster, machine)
    commands = ["nft"] if machine.variables.get("firewall", True) else []
    enabled = ["nftables.service"] if commands else []
    makes_backups = machine is cluster.backup_machine
    if makes_backups:
        commands += ["rsync"]  # with which the operator copies the backups
        if not is_growing(cluster, machine):  # the installed release takes its last backup
            wanted += [files.unit(files.BACKUP), files.unit(TIMER)]
    starts_consul = cluster.own_consul and not machine.runs(CONSUL)
    users = ["teahouse", "consul"] if cluster.own_consul else ["teahouse"]
    changed = outdated(machine, wanted)
    has_new_units = any(file.path.startswith(UNITS) for file in changed)
    return {
        "packages": [PACKAGES[c] for c in commands if c not in machine.state["commands"]],
        "users": [user for user in users if user not in machine.state["users"]],
        "enable": [name for name in enabled if name not in machine.state["enabled"]],
        "starts_consul": starts_consul,
        "consul": split(outdated(machine, files.consul(cluster, machine) if starts_consul else [])),
        "files": split(changed),
        "starts_timer": has_new_units or (makes_backups and not is_on(machine, TIMER)),
    }


def is_on(machine: Machine, unit: str) -> bool:
    return machine.runs(unit) and unit in machine.state["enabled"]


def is_growing(cluster: Cluster, machine: Machine) -> bool:
    return machine.standalone and not cluster.single


def firewall(cluster: Cluster, machine: Machine) -> Plan:
    """Return the values for templates/nftables.conf.j2."""
    if not machine.variables.get("firewall", True):
        return {}
    return {
        "ssh_ports": machine.state["ssh_ports"],
        "port": settings.port(cluster, machine) if settings.is_public(cluster, machine) else 0,
        "networks": [] if cluster.single else as_list(cluster.shared("network")),
        "rules": machine.variables.get("firewall_rules", []),
    }


def obsolete(cluster: Cluster, machine: Machine) -> list[str]:
    """Return what to delete once the new processes are ready."""
    paths = []
    if not cluster.single:
        paths += [f"/etc/teahouse/{name}" for name in ("node-1", "gateway-1", "operator")]
        paths += [f"/etc/teahouse/{f}" for f in ("backup.cnf", "node/backup.cnf", "verify-ca.sh")]
    if not cluster.hosts_registry(machine):
        paths.append("/etc/teahouse/registry")
    there = list(machine.state["files"])
    named = machine.variables.get("files", {})

    def holds(path: str, others: list[str]) -> bool:
        return any(f"{other}/".startswith(f"{path}/") for other in others)

    # A secret that the operator has put there stays for as long as a setting names it.
    text = settings.render(settings.wanted(cluster, machine))
    paths = [p for p in paths if holds(p, there) and not holds(p, named) and f"{p}/" not in text]
    current = game.directory(cluster.game) if cluster.game else ""
    return paths + [directory for directory in machine.state["games"] if directory != current]


def rollout(cluster: Cluster, machine: Machine) -> Plan:
    """Return the changes that need a restart."""
    wanted = settings.wanted(cluster, machine)
    text = settings.render(wanted)
    hidden = settings.may_hold_secret(text + machine.text(SETTINGS_FILE))
    candidates = files.services(cluster, machine)
    candidates.append(File(SETTINGS_FILE, text, owner="teahouse", mode="0600", secret=hidden))
    if cluster.own_consul and machine.runs(CONSUL):
        candidates += files.consul(cluster, machine)
    changed = outdated(machine, candidates)

    game_directory = game.directory(cluster.game) if cluster.game else ""
    worker = game.command(cluster.game) if cluster.game else ""
    stamp = File(f"{game_directory}/.complete")
    unpacks = bool(game_directory) and not machine.has(stamp.path)
    if unpacks:
        changed.append(stamp)

    running = units(cluster, machine)
    stops = [u for u in (REGISTRY, SOCKET) if u not in running and u in machine.state["enabled"]]
    due = {file.restarts for file in changed} | set(machine.text(PENDING_FILE).split())
    due |= {unit for unit in running if unit != CONSUL and not machine.runs(unit)}
    new = parse_settings(text)
    due |= {
        u for role, u in (("node", NODE), ("gateway", RELOAD)) if new[role] != machine.current[role]
    }
    if SOCKET in due or SOCKET in stops:
        due.add(GATEWAY)
    if GATEWAY in due:
        due.discard(RELOAD)
    restarts = [unit for unit in (*running, RELOAD) if unit in due]
    if restarts:
        changed.insert(0, File(PENDING_FILE, "\n".join(restarts), secret=True))
    return {
        "game": game_directory if unpacks else "",
        "worker": worker if worker in as_list(wanted["node"].get("game")) else "",
        "files": split(changed),
        "stop": stops,
        "enable": [u for u in running if u in restarts or u not in machine.state["enabled"]],
        "restart": restarts,
        "delete": obsolete(cluster, machine) + ([PENDING_FILE] if restarts else []),
        "status": {role: settings.local(wanted[role]["status"]) for role in wanted},
    }


def stage(cluster: Cluster, machine: Machine, work: Plan) -> str:
    """Return the machine's rollout stage. Stopped nodes may need each other in order to start."""
    if is_growing(cluster, machine):
        return "grow"
    is_new_cluster = not any(m.runs(NODE) for m in cluster.staying)
    if is_new_cluster or (machine.installed and not machine.runs(NODE)):
        return "start"
    if not machine.installed:
        return "add"
    if machine.has(PENDING_FILE):
        return "resume"
    has_work = work["files"]["texts"] or work["files"]["programs"]
    return "update" if has_work or work["enable"] or work["stop"] or work["delete"] else "none"


def checker(cluster: Cluster, machine: Machine) -> Plan:
    """Return where to run "admin check" for a machine: at a gateway that no rollout has broken."""
    best = max(
        cluster.staying,
        key=lambda m: (m.runs(GATEWAY), not m.has(PENDING_FILE), m is machine),
    )
    return {"host": best.name, "admin": settings.admin_command(best.current["gateway"])}


def machine_plan(cluster: Cluster, machine: Machine) -> Plan:
    if machine.leaving:
        is_member = (
            machine.installed if cluster.members is None else machine.name in cluster.members
        )
        has_traces = machine.installed or machine.has("/etc/teahouse/node/tls.key")
        return {
            "stage": "remove" if is_member or has_traces else "none",
            "drain": is_member,
            "dead": machine.variables["remove"] == "dead",
            "reachable": bool(machine.state),
            "units": [u for u in machine.state.get("enabled", []) if u.startswith("teahouse-")],
        }
    work = rollout(cluster, machine)
    needs_check = not cluster.single and machine.runs(NODE) and NODE in work["restart"]
    return {
        "stage": stage(cluster, machine, work),
        "setup": setup(cluster, machine),
        "firewall": firewall(cluster, machine),
        "rollout": work,
        "check": checker(cluster, machine) if needs_check else {},
        "admin": settings.admin_command(settings.wanted(cluster, machine)["gateway"]),
        # For grow.yml:
        "upgrades": bool(work["game"] or outdated(machine, files.services(cluster, machine))),
        "on_sqlite": str(machine.current["node"].get("db")).startswith("sqlite:"),
    }


def describe(name: str, plan: Plan) -> list[str]:
    """Return a machine's part of the summary."""
    if "setup" not in plan:
        return [f"{name}: drain and remove"] if plan["stage"] == "remove" else []
    groups = (plan["setup"]["consul"], plan["setup"]["files"], plan["rollout"]["files"])
    paths = [file["path"] for group in groups for kind in group.values() for file in kind]
    restarts = plan["rollout"]["restart"]
    copies = plan["stage"] == "grow" and plan["on_sqlite"]
    steps = {
        "stop the server and copy its database;": ["play pauses meanwhile"] if copies else [],
        "install": plan["setup"]["packages"],
        "write": [path for path in paths if path != PENDING_FILE],
        "restart": [unit for unit in restarts if unit != RELOAD],
        "reload": [GATEWAY] if RELOAD in restarts else [],
        "stop": plan["rollout"]["stop"],
        "delete": [path for path in plan["rollout"]["delete"] if path != PENDING_FILE],
    }
    return [f"{name}: {verb} {' '.join(items)}" for verb, items in steps.items() if items]


def changes(cluster: Cluster) -> Plan:
    """Return the work on the machines. The preparation must be done."""
    plans = {m.name: machine_plan(cluster, m) for m in cluster.machines}

    def at(*stages: str) -> list[str]:
        return [name for stage in stages for name in plans if plans[name]["stage"] == stage]

    summary = [line for name, plan in plans.items() for line in describe(name, plan)]
    withheld = [
        f"{m.name}: does not serve {domain}; set teahouse_port: 443, rerun, then add its record"
        for m in cluster.staying
        for domain in m.named_domains
        if cluster.withholds(domain, m)
    ]
    unlisted = [
        f"{name}: a member without a line in the inventory, which keeps running. "
        "To remove it, restore its line with teahouse_remove: true, and run site.yml again."
        for name in cluster.members or {}
        if name not in plans
    ]
    first = cluster.staying[0]
    restarting = [m for m in cluster.staying if NODE in plans[m.name]["rollout"]["restart"]]
    programs = [f for m in cluster.staying for f in plans[m.name]["rollout"]["files"]["programs"]]
    return {
        "machines": plans,
        "summary": (summary or ["no files or processes change"]) + withheld,
        "unlisted": unlisted,
        # An interrupted machine would block the others' checks, and a new one can only help them.
        "order": at("resume", "add", "update"),
        "matches": matches.plan(cluster, restarting),
        "grows": at("grow"),
        "rebalances": bool(at("add", "remove")),
        "migrates": any(file["restarts"] == NODE for file in programs),
        "packs": any(plans[m.name]["rollout"]["game"] for m in cluster.staying),
        "first": first.name,
        "admin": plans[first.name]["admin"],
    }
