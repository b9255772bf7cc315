"""The game of inventory_test.go."""

from typing import Any

from teahouse_worker import Ending, Game, Inventory, Outcome, Table, serve


def sell_all(own: dict[str, Any], request: Any) -> dict[str, Any]:
    own["coins"] += 7 * own.pop("rockets")
    return own


class Rockets(Game[list[int], int]):
    name, min_seats, hands = "rockets", 1, 3
    inventory = Inventory({"rockets": 2, "coins": 0}, sell_all)

    def setup(self, table: Table) -> list[int]:
        return [table.players[0].inventory["rockets"]]

    def active(self, state: list[int], seat: int) -> bool:
        return len(state) == 1

    def moves(self, state: list[int], seat: int) -> list[int]:
        return [0]

    def move(self, table: Table, state: list[int], seat: int, move: int) -> None:
        state.append(move)

    def view(self, state: list[int], seat: int | None) -> dict[str, int]:
        return {}

    def result(self, state: list[int]) -> list[int] | None:
        return [0] if len(state) > 1 else None

    def after_hand(self, table: Table, state: list[int], ending: Ending) -> Outcome:
        order = table.players[0].inventory["order"]
        return Outcome(changes=[{"add": {"rockets": -min(state[0], 1)}, "set": {"order": order}}])


serve(Rockets(), api=2)
