"""Runs teahouse-node's commands for databases and backups on the operator's computer."""

import subprocess
from pathlib import Path


class Error(Exception):
    """A failure whose text is for the operator."""


def run(*command: str | Path) -> str:
    """Return a program's output. Its duration grows with the data, so it has no time limit."""
    done = subprocess.run(
        command, stdin=subprocess.DEVNULL, capture_output=True, errors="replace", check=False
    )
    if done.returncode:
        raise Error(done.stderr.strip() or f"{command[0]} exited with status {done.returncode}")
    return done.stdout
