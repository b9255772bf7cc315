"""The game sealedBids of stuck_test.go."""

import sys
from typing import Any

from teahouse_worker import Game, Phase, Table, serve

State = dict[str, list[Any]]


class Bids(Game[State, dict[str, Any]]):
    name, min_seats, limit_ms = "tiny", 2, 60_000

    def setup(self, table: Table) -> State:
        return {"bids": [None, None]}

    def active(self, state: State, seat: int) -> bool:
        return state["bids"][seat] is None

    def move(self, table: Table, state: State, seat: int, move: dict[str, Any]) -> None:
        state["bids"][seat] = move["bid"]

    def view(self, state: State, seat: int) -> dict[str, Any]:
        return {}

    def result(self, state: State) -> list[int] | None:
        first, second = state["bids"]
        return None if None in state["bids"] else [int(first > second), int(second > first)]


class PhasedBids(Bids):
    def phase(self, state: State) -> Phase:
        return Phase("bids", 30_000)

    def expire(self, table: Table, state: State) -> None:
        state["scores"] = super().result(state) or [0, 0]

    def result(self, state: State) -> list[int] | None:
        return state.get("scores")


serve(PhasedBids() if "phased" in sys.argv else Bids())
