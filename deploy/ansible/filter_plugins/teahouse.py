"""Makes the planner available to the playbooks."""

import base64
import json
import re
import secrets
import sys
import uuid
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from planner import files, inventory, plan, recover, restore, settings


def preparation(hostvars: Mapping[str, Any], names: list[str], growing: bool) -> plan.Plan:
    return plan.preparation(inventory.read(hostvars, names, growing))


def changes(hostvars: Mapping[str, Any], names: list[str]) -> plan.Plan:
    return plan.changes(inventory.read(hostvars, names, growing=False))


def restoration(hostvars: Mapping[str, Any], names: list[str]) -> plan.Plan:
    return restore.plan(inventory.read(hostvars, names, growing=False))


def lost_files(hostvars: Mapping[str, Any], names: list[str]) -> plan.Plan:
    return recover.lost_files(inventory.read(hostvars, names, growing=False))


def rotation(hostvars: Mapping[str, Any], names: list[str]) -> plan.Plan:
    return recover.rotation(inventory.read(hostvars, names, growing=False))


def copies(slurped: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the argument of library/teahouse_files.py for what tasks/fetch.yml has read."""
    return [
        {"path": read["item"]["to"], "content": read["content"], "mode": "0600", "secret": True}
        for read in slurped
    ]


def admin(state: dict[str, Any]) -> list[str]:
    """Return the start of an admin command for a machine's current settings."""
    machine = inventory.Machine("", "", {}, [], state, "")
    return settings.admin_command(machine.current["gateway"])


def contents(planned: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the argument of library/teahouse_files.py."""
    return [
        {key: file[key] for key in ("path", "owner", "mode", "secret")}
        | {"content": base64.b64encode(files.File(**file).content()).decode()}
        for file in planned
    ]


def consul_secrets(old_configuration: str) -> dict[str, str]:
    """Return the files with Consul's secrets. Those of a configuration by hand are kept."""
    old = dict(re.findall(r'(\w+) = "([^"]+)"', old_configuration))
    gossip = old.get("encrypt") or base64.b64encode(secrets.token_bytes(32)).decode()
    management = old.get("initial_management") or str(uuid.uuid4())
    tokens = {"initial_management": management, "agent": management}
    acl = {"enabled": True, "default_policy": "deny", "tokens": tokens}
    return {
        "teahouse.token": f"{uuid.uuid4()}\n",
        "secrets.json": json.dumps({"encrypt": gossip, "acl": acl}),
    }


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        every: list[Callable[..., Any]] = [preparation, changes, restoration, lost_files, rotation]
        every += [inventory.causes, copies, admin, contents, consul_secrets]
        return {f"teahouse_{function.__name__}": function for function in every}
