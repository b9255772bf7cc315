"""The game of hostile_test.go: it accepts any move, and shows each seat's last one."""

from typing import Any

from teahouse_worker import Game, Phase, Prompt, Table, serve

State = dict[str, Any]


class Echo(Game[State, Any]):
    name, min_seats, partial_moves = "echo", 2, True

    def setup(self, table: Table) -> State:
        return {"said": [0, 0], "over": False}

    def active(self, state: State, seat: int) -> bool:
        return True

    def prompt(self, state: State, seat: int) -> Prompt:
        return Prompt(optional=True)

    def moves(self, state: State, seat: int) -> list[Any]:
        return ["hello"]

    def move(self, table: Table, state: State, seat: int, move: Any) -> None:
        state["said"][seat] = move

    def phase(self, state: State) -> Phase:
        return Phase("talk", 60_000)

    def expire(self, table: Table, state: State) -> None:
        state["over"] = True

    def view(self, state: State, seat: int) -> State:
        return {"said": state["said"]}

    def result(self, state: State) -> list[int] | None:
        return [1, 0] if state["over"] else None


serve(Echo(), api=2)
