"""The game of goTurns in lots_test.go."""

from typing import Any

from teahouse_worker import Game, Phase, Prompt, Table, serve

State = dict[str, Any]


class Turns(Game[State, dict[str, int]]):
    name, min_seats = "lots", 2

    def setup(self, table: Table) -> State:
        return {"turn": 0, "over": False, "optional": table.data == "optional"}

    def active(self, state: State, seat: int) -> bool:
        return bool(state["turn"] % 2 == seat)

    def prompt(self, state: State, seat: int) -> Prompt:
        return Prompt(optional=state["optional"])

    def phase(self, state: State) -> Phase:
        return Phase("play", 5000)

    def move(self, table: Table, state: State, seat: int, move: dict[str, int]) -> None:
        state["turn"] += 1

    def expire(self, table: Table, state: State) -> None:
        if table.data:
            raise ValueError("the turn is open")
        state["over"] = True

    def view(self, state: State, seat: int) -> dict[str, Any]:
        return {}

    def result(self, state: State) -> list[int] | None:
        return [10, 0] if state["over"] else None


serve(Turns())
