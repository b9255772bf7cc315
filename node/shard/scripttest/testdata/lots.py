"""The game of lots_test.go."""

import sys
from typing import Any

from teahouse_worker import Ending, Game, Phase, Table, serve

State = dict[str, Any]


def fail_if(table: Table, name: str, missed: bool) -> None:
    if table.data == name and missed:
        raise ValueError("a bid is missing")


class Lots(Game[State, dict[str, int]]):
    name, min_seats, hands = "lots", 2, 1
    move_shape = None if "shapeless" in sys.argv else {"bid": int}

    def setup(self, table: Table) -> State:
        timed = table.data != "timeout"
        return {"lot": 0, "bids": [None, None], "points": [0, 0], "missed": False, "timed": timed}

    def active(self, state: State, seat: int) -> bool:
        return state["bids"][seat] is None

    def phase(self, state: State) -> Phase | None:
        return Phase(state["lot"], 5000) if state["timed"] else None

    def move(self, table: Table, state: State, seat: int, move: dict[str, int]) -> None:
        state["bids"][seat] = move["bid"]

    def timeout(self, table: Table, state: State, seat: int) -> None:
        fail_if(table, "timeout", True)
        state["bids"][seat] = 0

    def expire(self, table: Table, state: State) -> None:
        state["missed"] = None in state["bids"]
        fail_if(table, "expire", state["missed"])
        fail_if(table, "always", True)
        first, second = (0 if bid is None else bid for bid in state["bids"])
        if first != second:
            state["points"][int(second > first)] += 10
        state["bids"] = [None, None]
        state["lot"] += 1

    def view(self, state: State, seat: int) -> dict[str, Any]:
        return {"points": state["points"]}

    def result(self, state: State) -> list[int] | None:
        return state["points"] if state["lot"] == 2 else None

    def after_hand(self, table: Table, state: State, ending: Ending) -> None:
        fail_if(table, "afterHand", state["missed"])


serve(Lots())
