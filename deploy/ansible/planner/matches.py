"""The checks of open matches and live tables before and after a rollout."""

from typing import Any

from . import files, game, settings
from .files import GATEWAY, NODE
from .inventory import Cluster, Machine, as_list

# The matches that were paused before the rollout; group_vars/all.yml has the same path.
BASELINE_FILE = "/etc/teahouse/paused-before.json"
ELECTION_SECONDS = 30  # how long the baseline waits for a shard without a leader
PROGRAM = "/usr/bin/teahouse-node"


def trial(cluster: Cluster, machine: Machine) -> dict[str, Any]:
    """Return how to run the new release's checks beside the machine's node."""
    program = next(file for file in files.services(cluster, machine) if file.path == PROGRAM)
    upload = "" if program.is_on(machine) else program.source
    node = settings.wanted(cluster, machine)["node"]
    binary = f"{PROGRAM}.next" if upload else PROGRAM

    def flags(*names: str) -> list[str]:
        return [f"--{name}={value}" for name in names for value in as_list(node.get(name))]

    scripts = flags("game", "game-memory", "game-timeout")
    checks_matches = cluster.shared("check_matches") is not False
    return {
        "upload": upload,
        "program": binary,
        "command": [binary, "check-matches", *flags("db"), *scripts] if checks_matches else [],
        # In a cluster, /readyz and "admin check" make the rollout wait for the live tables.
        "tables": [binary, "check-tables", *scripts] if cluster.single else [],
        "directory": game.directory(cluster.game) if cluster.game else "/",
    }


def plan(cluster: Cluster, restarting: list[Machine]) -> dict[str, Any]:
    """Return the checks for a run that starts or restarts these machines' nodes."""
    installed = [m for m in cluster.staying if m.installed]
    if not any(m in restarting or m.has(BASELINE_FILE) for m in installed):
        return {"host": ""}
    host = max(installed, key=lambda m: (m.has(BASELINE_FILE), m.runs(GATEWAY)))
    # Without a running node, the database may not hold a cluster yet.
    is_up = any(m.runs(NODE) for m in installed)
    has_checks = cluster.single or cluster.shared("check_matches") is not False
    tries = is_up and restarting and has_checks
    return {
        "host": host.name,
        "trial": trial(cluster, host) if tries else {},
        "wait": ELECTION_SECONDS if is_up else 0,
    }
