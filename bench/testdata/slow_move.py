"""A benchmark game: about 20 moves of 50 ms each, so that one worker serves 20 moves per second on any machine."""

import json
import random
import time
from typing import Any

MOVE_SECONDS = 0.05


def position(request: dict[str, Any]) -> dict[str, Any]:
    if request["op"] == "setup":
        left = random.randint(10, 30)
    else:
        time.sleep(MOVE_SECONDS)
        left = request["state"]["left"] - 1
    state = {"left": left}
    return {
        "id": request["id"],
        "state": state,
        "public": state,
        "views": [state] * 2,
        "active": [left % 2],
        "moves": [[1, 2]] * 2,
        "result": None if left else [1, 0],
    }


with open(3, "rb") as requests, open(4, "w", buffering=1, encoding="utf-8") as replies:
    print('{"protocol":1,"name":"slow","min_seats":2,"moves":true}', file=replies)
    for line in requests:
        print(json.dumps(position(json.loads(line))), file=replies)
