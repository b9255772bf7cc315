"""An Ansible module that reports what a machine has. It changes nothing."""

import hashlib
import itertools
import json
import os
import platform
import pwd
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import-not-found]

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin"  # systemd's
COMMANDS = ("nft", "rsync")
CHECKSUMS = (
    "etc/teahouse/**/*",
    "etc/consul.d/*",
    "etc/systemd/system/teahouse-*",
    "etc/systemd/system/teahouse-*.d/*",
    "etc/systemd/system/consul.service",
    "opt/teahouse/game-*/.complete",
    "root/teahouse/*",
    "usr/bin/teahouse-*",
    "usr/bin/consul",
)
TEXTS = (
    "etc/teahouse/teahouse.yaml",
    "etc/teahouse/pending",
    "etc/teahouse/node*/*.crt",
    "etc/systemd/system/teahouse-gateway.socket",
    "etc/nftables.conf",
)
UNITS = (
    "teahouse-gateway.socket",
    "teahouse-gateway.service",
    "teahouse-node.service",
    "teahouse-registry.service",
    "teahouse-backup.timer",
    "consul.service",
    "nftables.service",
)


def output(*command: str) -> str:
    """Return what a command prints, or nothing if it is not installed."""
    program = shutil.which(command[0], path=PATH)
    if program is None:
        return ""
    arguments = [program, *command[1:]]
    return subprocess.run(arguments, capture_output=True, text=True, timeout=60, check=False).stdout


def find(patterns: tuple[str, ...]) -> list[Path]:
    return [path for pattern in patterns for path in Path("/").glob(pattern) if path.is_file()]


def describe(path: Path) -> list[str]:
    status = path.stat()
    owner = next((u.pw_name for u in pwd.getpwall() if u.pw_uid == status.st_uid), "")
    return [hashlib.sha256(path.read_bytes()).hexdigest(), owner, f"{status.st_mode & 0o777:04o}"]


def units() -> dict[str, list[str]]:
    found: dict[str, list[str]] = {"active": [], "enabled": []}
    listing = output("systemctl", "show", "-p", "ActiveState,UnitFileState", *UNITS)
    for unit, properties in zip(UNITS, listing.split("\n\n"), strict=True):
        if re.search("^ActiveState=(active|reloading)$", properties, re.MULTILINE):
            found["active"].append(unit)
        if "UnitFileState=enabled" in properties.split():
            found["enabled"].append(unit)
    # An agent that refuses its data keeps running, but never listens.
    if "consul.service" in found["active"] and ":8510 " not in output("ss", "-Hltn"):
        found["active"].remove("consul.service")
    return found


def ssh_ports(used: int) -> list[int]:
    """Return every port on which SSH may be reached: configured, listening, or in use."""
    ports = re.findall(r"^(?:port |listenaddress .*:)(\d+)$", output("sshd", "-T"), re.MULTILINE)
    for host, port in re.findall(r'(\S+):(\d+) .*"sshd"', output("ss", "-Hltnp")):
        if host not in ("127.0.0.1", "[::1]"):  # on loopback, sshd listens for port forwarding
            ports.append(port)
    ports += re.findall(
        r"(\d+) \(Stream\)", output("systemctl", "show", "-P", "Listen", "ssh.socket")
    )
    ports += os.environ.get("SSH_CONNECTION", "").split()[3:]
    return sorted({used, *map(int, ports)})


def consul() -> dict[str, Any]:
    """Return the agent's role, what wrote its configuration, and what its binary accepts."""
    text = "".join(path.read_text() for path in find(("etc/consul.d/*.hcl", "etc/consul.d/*.json")))
    active = re.sub(r"(?m)^\s*(#|//).*", "", text)
    name = re.search(r'^node_name = "(.*)"', active, re.MULTILINE)
    if "Written by Teahouse's playbook" in text or Path("/etc/consul.d/secrets.json").exists():
        origin = "playbook"
    elif "http = 8510" in active:
        origin = "guide"
    else:
        origin = "other" if active.strip() else ""
    programs = find(("usr/bin/consul",))
    return {
        "origin": origin,
        "server": "server = true" in active,
        "name": name[1] if name else "",
        "limits_rejoin": any(b"server_rejoin_age_max" in p.read_bytes() for p in programs),
    }


def node_package() -> str:
    """Return the main package in the build information of the installed node."""
    for program in find(("usr/bin/teahouse-node",)):
        if found := re.search(rb"\xe6path\t([^\n]+)\nmod\t", program.read_bytes()):
            return found[1].decode()
    return ""


def has_data(directory: Path, stamp: Path) -> bool:
    """Return whether the node's directory holds more than what a restore left at the stamp's time."""
    if not any(directory.glob("*")):
        return False
    if not stamp.exists():
        return True
    restored = stamp.stat()
    if directory.stat().st_uid != restored.st_uid:  # systemd has handed it to a node
        return True
    paths = itertools.chain([directory], directory.rglob("*"))
    return any(path.lstat().st_ctime_ns > restored.st_mtime_ns for path in paths)


def main() -> None:
    module = AnsibleModule({"ssh_port": {"type": "int", "default": 22}}, supports_check_mode=True)
    if not Path("/run/systemd/system").is_dir():
        module.fail_json(msg="systemd does not run on it")
    links = json.loads(output("ip", "-json", "address") or "[]")
    node_js = re.match(r"v(\d+)", output("node", "--version"))
    state = units() | {
        "boot_id": Path("/proc/sys/kernel/random/boot_id").read_text(),
        "architecture": platform.machine(),
        "addresses": [address["local"] for link in links for address in link["addr_info"]],
        "ssh_ports": ssh_ports(module.params["ssh_port"]),
        "users": [u.pw_name for u in pwd.getpwall() if u.pw_name in ("teahouse", "consul")],
        "commands": [c for c in COMMANDS if shutil.which(c, path=PATH)],
        "node_js": int(node_js[1]) if node_js else 0,
        "files": {str(path): describe(path) for path in find(CHECKSUMS)},
        "texts": {str(path): path.read_text(errors="replace") for path in find(TEXTS)},
        "games": [str(path) for path in Path("/opt/teahouse").glob("game-*")],
        "has_data": has_data(Path("/var/lib/teahouse-node"), Path("/var/lib/teahouse-restored")),
        "node_package": node_package(),
        "consul": consul(),
    }
    module.exit_json(changed=False, state=state)


if __name__ == "__main__":
    main()
