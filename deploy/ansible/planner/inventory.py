"""The inventory, and what library/teahouse_state.py found on its machines."""

import re
import socket
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped]

PREFIX = "teahouse_"
DEPLOY = Path(__file__).resolve().parents[2]
SETTINGS_FILE = "/etc/teahouse/teahouse.yaml"
HEADER = "# Written by Teahouse's playbook. Change the inventory instead."
ROLES = ("node", "gateway")
HTTPS_PORT = 443

# The variables without their prefix, and their types. Shared ones are the same on every machine.
Types = dict[str, tuple[type, ...]]
ARGUMENTS: Types = {  # of one run, given with -e
    "check_matches": (bool,),
    "accept_paused": (bool,),
    "dump": (str, bool),
    "objects": (str, bool),
    "accept_missing": (bool,),
    "undo_all": (bool,),
    "replace": (bool,),
}
SHARED: Types = ARGUMENTS | {
    "programs": (str,),
    "tools": (str,),
    "game": (str, bool),
    "database": (str,),
    "redis": (str,),
    "redis_password": (str,),
    "consul": (str,),
    "registry": (str,),
    "registry_token": (str,),
    "network": (str, list),
}
VARIABLES: Types = SHARED | {
    "address": (str,),
    "remove": (bool, str),
    "domain": (str, list),
    "port": (int,),
    "settings": (Mapping,),
    "own_settings": (Mapping,),
    "files": (Mapping,),
    "firewall": (bool,),
    "firewall_rules": (list,),
    "timeout": (int,),
}

Settings = dict[str, dict[str, Any]]  # by role, and then by name


def as_list(value: Any) -> list[Any]:
    """Return a value as a list. A single item counts as a list of one."""
    if value is None:
        return []
    return value if isinstance(value, list) else [value]


def by_role(sections: Mapping[str, Any]) -> Settings:
    """Return each role's settings, with those of the section "all"."""
    return {role: {**(sections.get("all") or {}), **(sections.get(role) or {})} for role in ROLES}


@cache
def documents(text: str) -> list[Any]:
    return list(yaml.load_all(text, yaml.BaseLoader))


def parse_settings(text: str) -> Settings:
    """Read a settings file. Values stay text, as they do for the programs."""
    sections: Settings = {}
    for document in documents(text):
        for name, section in dict(document or {}).items():
            sections.setdefault(name, {}).update(section or {})
    return by_role(sections)


@cache
def resolve(host: str) -> frozenset[str]:
    """Return a host's IP addresses, or none if the operator's computer cannot look them up."""
    try:
        return frozenset(str(found[4][0]) for found in socket.getaddrinfo(host, None))
    except (OSError, UnicodeError):
        return frozenset()


@dataclass(eq=False)
class Machine:
    """A line of the inventory. Its name is the name of its node."""

    name: str
    host: str  # for SSH
    variables: dict[str, Any]  # without the prefix
    unprefixed: list[str]  # variables that seem to lack the prefix
    state: dict[str, Any]  # empty if the machine could not be inspected
    error: str  # why not

    @property
    def address(self) -> str:
        """The address at which the other machines reach this one."""
        return str(self.variables.get("address", self.host))

    @property
    def gateway(self) -> str:
        """The gateway's name."""
        numbered = re.fullmatch(r"node-(\d+)", self.name)
        return f"gateway-{numbered[1]}" if numbered else f"{self.name}-gateway"

    @property
    def leaving(self) -> bool:
        return bool(self.variables.get("remove"))

    @property
    def installed(self) -> bool:
        return self.has(SETTINGS_FILE)

    @property
    def by_hand(self) -> bool:
        """Whether it has an installation that the playbook has yet to take over."""
        return self.installed and not self.text(SETTINGS_FILE).startswith(HEADER)

    @cached_property
    def current(self) -> Settings:
        """The settings that the machine has now. A file that is not valid has none."""
        try:
            return parse_settings(self.text(SETTINGS_FILE))
        except (yaml.YAMLError, TypeError, ValueError):
            return by_role({})

    @property
    def standalone(self) -> bool:
        """Whether it has the layout of one server."""
        return self.current["node"].get("certs") == "/etc/teahouse/node-1"

    @property
    def named_domains(self) -> list[str]:
        """The domains that the inventory gives it."""
        return as_list(self.variables.get("domain"))

    @property
    def served_domains(self) -> list[str]:
        """The domains that its gateway has now."""
        return as_list(self.current["gateway"].get("domain"))

    def has_record(self, domain: str) -> bool:
        """Whether the domain resolves to the machine's SSH host or to one of its interfaces."""
        own = resolve(self.host).union(self.state.get("addresses", []))
        return not own.isdisjoint(resolve(domain))

    def has(self, path: str) -> bool:
        return path in self.state.get("files", {})

    def text(self, path: str) -> str:
        return str(self.state.get("texts", {}).get(path, ""))

    def runs(self, unit: str) -> bool:
        return unit in self.state.get("active", [])

    def endpoint(self, port: int) -> str:
        host = f"[{self.address}]" if ":" in self.address else self.address
        return f"{host}:{port}"


@dataclass
class Cluster:
    """All machines of the inventory."""

    machines: list[Machine]
    home: Path  # the inventory's directory
    growing: bool  # whether grow.yml runs

    @property
    def staying(self) -> list[Machine]:
        return [m for m in self.machines if not m.leaving]

    @property
    def single(self) -> bool:
        return len(self.staying) == 1

    @property
    def keys(self) -> Path:
        return self.home / "keys"

    def shared(self, name: str) -> Any:
        return self.staying[0].variables.get(name)

    def path(self, text: str) -> Path:
        """Resolve a path of the inventory."""
        return self.home / Path(text).expanduser()

    @property
    def programs(self) -> Path:
        if self.shared("programs"):
            return self.path(self.shared("programs"))
        top = DEPLOY.parent
        return top if (top / "teahouse-node").exists() else top / "bin"

    @property
    def tools(self) -> Path:
        """The programs for the operator's computer."""
        return self.path(self.shared("tools")) if self.shared("tools") else self.programs

    @property
    def game(self) -> Path | None:
        return self.path(self.shared("game")) if self.shared("game") else None

    @property
    def own_consul(self) -> bool:
        return not self.single and not self.shared("registry")

    @property
    def registry(self) -> str:
        default = "teahouse://127.0.0.1:8500" if self.single else "127.0.0.1:8510"
        return str(self.shared("registry") or default)

    def hosts_registry(self, machine: Machine) -> bool:
        """Whether the machine runs the embedded registry."""
        own = ("127.0.0.1:8500", machine.endpoint(8500))
        return self.registry in [f"teahouse://{address}" for address in own]

    @property
    def consul_servers(self) -> list[Machine]:
        """Servers stay servers, and the first other machines make up the number to three."""
        servers = [m for m in self.staying if m.state["consul"]["server"]]
        others = [m for m in self.staying if m not in servers]
        return servers + others[: max(0, 3 - len(servers))]

    @property
    def backup_machine(self) -> Machine:
        return max(self.staying, key=lambda m: "teahouse-backup.timer" in m.state["enabled"])

    def domains(self, machine: Machine) -> list[str]:
        """Return the domains that a machine is to serve."""
        return [d for d in machine.named_domains if not self.withholds(d, machine)]

    def withholds(self, domain: str, machine: Machine) -> bool:
        """Whether an installed gateway stays without a domain that another one serves.

        The domain would close its plaintext port, which a backend or a load balancer may use.
        """
        if not machine.installed or machine.served_domains:
            return False
        if not any(m.served_domains and domain in m.named_domains for m in self.staying):
            return False
        return machine.variables.get("port") != HTTPS_PORT and not machine.has_record(domain)

    @property
    def members(self) -> dict[str, Any] | None:
        """The cluster's nodes by name, or None if no gateway could list them."""
        for machine in self.machines:
            if machine.state.get("members") is not None:
                return {node["name"]: node for node in machine.state["members"]}
        return None


def variables(own: Mapping[str, Any]) -> dict[str, Any]:
    """Return a machine's variables, without their prefix."""
    found = {key.removeprefix(PREFIX): own[key] for key in own if key.startswith(PREFIX)}
    for name in found.keys() & ARGUMENTS:  # -e NAME=VALUE always gives text
        found[name] = {"true": True, "false": False}.get(str(found[name]).lower(), found[name])
    return found


def causes(result: Mapping[str, Any]) -> list[str]:
    """Return why a task failed, without its arguments and its output, which may hold secrets."""
    failures = [item for item in result.get("results", []) if item.get("failed")] or [result]
    fields = ("msg", "stderr", "module_stderr")
    return [str(f[field]).strip() for f in failures for field in fields if f.get(field)]


def read(hostvars: Mapping[str, Any], names: list[str], growing: bool) -> Cluster:
    """Collect the machines from Ansible's variables."""
    machines = []
    for name in names:
        own = hostvars[name]
        result = own.get("inspection", {})
        state = dict(result.get("state", {}))
        listing = own.get("member_list", {})
        if listing.get("rc") == 0:
            state["members"] = yaml.safe_load(str(listing["stdout"]))
        machines.append(
            Machine(
                name=str(name),
                host=str(own.get("ansible_host", name)),
                variables=variables(own),
                unprefixed=[key for key in own if key in VARIABLES and key not in ARGUMENTS],
                state=state,
                error="; ".join(causes(result)),
            )
        )
    home = hostvars[names[0]]["inventory_dir"] if names else "."
    return Cluster(machines, Path(home), growing)
