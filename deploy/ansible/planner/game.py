"""A game project with the layout of "local new". As a program, game.py PROJECT FILE packs it."""

import hashlib
import os
import sys
import tarfile
from collections.abc import Iterator
from functools import cache
from pathlib import Path

INTERPRETERS = {"main.go": None, "main.js": "node", "main.py": "python3"}


def mains(project: Path) -> list[str]:
    """Return the entry points that a project has. A valid project has one."""
    return [name for name in INTERPRETERS if (project / name).is_file()]


def is_go(project: Path | None) -> bool:
    return project is not None and mains(project) == ["main.go"]


def tree(path: Path, above: tuple[Path, ...]) -> Iterator[Path]:
    """Yield a path and everything below it. It follows links, except back to a directory above."""
    if path.name == "__pycache__" or path.resolve() in above:
        return
    yield path
    for entry in sorted(path.iterdir()) if path.is_dir() else []:
        yield from tree(entry, (*above, path.resolve()))


def contents(project: Path) -> list[Path]:
    """Return what the machines need: no hidden files at the top, and no Go source."""
    found: list[Path] = []
    for top in sorted(project.iterdir()):
        compiled = is_go(project) and top.name not in ("data", "web", "queues.json")
        if not top.name.startswith(".") and not compiled:
            found += tree(top, (project.resolve(),))
    return found


def cluster_directories(project: Path) -> list[Path]:
    """Return the directories among the contents that hold a cluster's keys or database."""
    private = ("authority.pem", "issuer.pem", "node.token", "gateway.token", "teahouse.db")
    return sorted({path.parent for path in contents(project) if path.name in private})


@cache
def directory(project: Path) -> str:
    """Return the game's directory on the machines. Each version has its own."""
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
