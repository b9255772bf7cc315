"""The game of rules.go."""

from typing import Any

from teahouse_worker import Ending, Game, Inventory, Outcome, Reject, Table, serve

State = dict[str, Any]

EFFECTS: dict[str, tuple[int, int, list[str]]] = {
    "walk": (0, 1, []),
    "run": (0, 5, ["prize"]),
    "rocket": (-1, 50, ["prize"]),
    "sell": (-1, 7, []),
    "buy": (0, -4, ["bought"]),
    "bonus": (0, 2, []),
}


def shop(own: dict[str, Any], request: Any) -> dict[str, Any]:
    rockets, coins, cards = EFFECTS[request]
    if own["rockets"] + rockets < 0 or own["coins"] + coins < 0:
        raise Reject("you cannot afford that")
    return {**own, "rockets": own["rockets"] + rockets, "coins": own["coins"] + coins, "cards": own["cards"] + cards}


class Rockets(Game[State, str]):
    name, min_seats, hands = "rockets-py", 2, 1
    inventory = Inventory({"rockets": 1, "coins": 10, "cards": []}, shop)

    def setup(self, table: Table) -> State:
        return {"own": table.players[0].inventory, "move": ""}

    def active(self, state: State, seat: int) -> bool:
        return seat == 0

    def moves(self, state: State, seat: int) -> list[str]:
        return ["walk", "run", "rocket"] if state["own"]["rockets"] > 0 else ["walk", "run"]

    def move(self, table: Table, state: State, seat: int, move: str) -> None:
        state["move"] = move

    def view(self, state: State, seat: int | None) -> dict[str, int]:
        return {}

    def result(self, state: State) -> list[int] | None:
        if not state["move"]:
            return None
        return [0, 1] if state["move"] == "walk" else [1, 0]

    def after_hand(self, table: Table, state: State, ending: Ending) -> Outcome:
        rockets, coins, cards = EFFECTS[state["move"]]
        change = {"add": {"rockets": rockets, "coins": coins}, "set": {"cards": state["own"]["cards"] + cards}}
        return Outcome(changes=[change, None])


serve(Rockets(), api=3)
