"""The scripted twin of largestGame in largest_test.go. The test rewrites VERSION."""

import hashlib
import json
from typing import Any

VERSION = 1
SEATS, MAP_BYTES, CELL_BYTES = 16, (256 << 10) - 64, 64


def position(request: dict[str, Any]) -> dict[str, Any]:
    result = None
    if request["op"] == "setup":
        cells = (hashlib.sha256(f"blank{i}".encode()).hexdigest() for i in range(MAP_BYTES // CELL_BYTES))
        state: dict[str, Any] = {"turn": 0, "map": "".join(cells)}
        if VERSION >= 2:
            state["bonus"] = request["options"]["bonus"] if request["version"] >= 2 else 0
    elif request["move"] == "end":
        state = request["state"]
        result = [1 + state.get("bonus", 0)] + [0] * (SEATS - 1)
    else:
        state = request["state"]
        at = state["turn"] * CELL_BYTES
        state["map"] = state["map"][:at] + request["move"][:CELL_BYTES] + state["map"][at + CELL_BYTES :]
        state["turn"] += 1
    public, *views = ({"seat": seat, "turn": state["turn"], "map": state["map"]} for seat in range(-1, SEATS))
    active = [state["turn"] % SEATS]
    return {"id": request["id"], "state": state, "public": public, "views": views, "active": active, "result": result}


with open(3, "rb") as requests, open(4, "w", buffering=1, encoding="utf-8") as replies:
    options = [{"key": "bonus", "default": 1, "min": 0, "max": 9}] if VERSION >= 2 else []
    description = {"protocol": 1, "name": "scripted", "version": VERSION, "min_seats": SEATS, "options": options}
    description["open_replays"] = True
    print(json.dumps(description), file=replies)
    for line in requests:
        print(json.dumps(position(json.loads(line)), separators=(",", ":")), file=replies)
