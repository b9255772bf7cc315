"""A game project with the layout of "local new". As a program, game.py PROJECT FILE packs it."""

import hashlib
import os
import sys
import tarfile
from functools import cache
from pathlib import Path

INTERPRETERS = {"main.go": None, "main.js": "node", "main.py": "python3"}


def mains(project: Path) -> list[str]:
    """Return the entry points that a project has. A valid project has one."""
    return [name for name in INTERPRETERS if (project / name).is_file()]


def is_go(project: Path | None) -> bool:
    return project is not None and mains(project) == ["main.go"]


def contents(project: Path) -> list[Path]:
    """Return what the machines need: no hidden files or local data, and no Go source."""
    found: list[Path] = []
    for top in sorted(project.iterdir()):
        local = top.name.startswith(".") or top.name == "data"
        compiled = is_go(project) and top.name not in ("web", "queues.json")
        if not local and not compiled:
            found += [top, *sorted(top.rglob("*"))]
    return [path for path in found if "__pycache__" not in path.relative_to(project).parts]


@cache
def directory(project: Path) -> str:
    """Return its directory on the machines. A new version never replaces a running one's files."""
    digest = hashlib.sha256()
    for path in contents(project):
        digest.update(os.fsencode(path.relative_to(project)) + b"\0")
        if path.is_file():
            digest.update(hashlib.sha256(path.read_bytes()).digest())
    return f"/opt/teahouse/game-{digest.hexdigest()[:12]}"


def command(project: Path) -> str:
    """Return the command of its worker on the machines. A Go game has none."""
    main = mains(project)[0]
    return f"{INTERPRETERS[main]} {directory(project)}/{main}" if INTERPRETERS[main] else ""


def pack(project: Path, target: Path) -> None:
    """Write a tar file whose entries belong to root and are readable by all."""

    def publish(entry: tarfile.TarInfo) -> tarfile.TarInfo:
        entry.uid = entry.gid = 0
        entry.uname = entry.gname = "root"
        entry.mode = 0o755 if entry.mode & 0o100 else 0o644
        return entry

    target.parent.mkdir(mode=0o700, exist_ok=True)
    with tarfile.open(target, "w", dereference=True) as archive:
        archive.add(project, ".", recursive=False, filter=publish)
        for path in contents(project):
            archive.add(path, str(path.relative_to(project)), recursive=False, filter=publish)


if __name__ == "__main__":
    pack(Path(sys.argv[1]), Path(sys.argv[2]))
