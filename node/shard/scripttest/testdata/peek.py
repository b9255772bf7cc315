"""The game of spectators_test.go. The setup data is an expression for the view's "own"."""

import copy
import json
from typing import Any

from teahouse_worker import PUBLIC, Game, Table, serve

State = dict[str, Any]


class Peek(Game[State, str]):
    name, min_seats = "peek", 2

    def setup(self, table: Table) -> State:
        return {"own": table.data, "hands": ["ace", "king"], "by": {"0": "ace", "1": "king"}}

    def active(self, state: State, seat: int) -> bool:
        return seat == 0

    def move(self, table: Table, state: State, seat: int, move: str) -> None:
        pass

    def view(self, state: State, seat: int) -> State:
        names = {"seat": seat, "PUBLIC": PUBLIC, "copy": copy, "json": json}
        return {"pile": 7, "own": eval(state["own"], state | names)}

    def result(self, state: State) -> None:
        return None


serve(Peek())
