"""A card game for two: the higher card takes the trick, and tricks earn coins for higher cards."""

from typing import Any

from teahouse_worker import Ending, Game, Inventory, Outcome, Reject, Table, serve

State = dict[str, Any]


def change(own: dict[str, Any], request: Any) -> dict[str, Any]:
    match request:
        case {"buy": card}:
            if type(card) is not int or not 1 <= card <= 99 or card in own["cards"]:
                raise Reject("that card is not for sale")
            if own["coins"] < card:
                raise Reject(f"that card costs {card} coins")
            return own | {"coins": own["coins"] - card, "cards": [*own["cards"], card]}
        case {"deck": [_, _, _] as deck} if sum(card in deck for card in own["cards"]) == 3:
            return own | {"deck": [card for card in own["cards"] if card in deck]}
    raise Reject("a deck is three of your cards")


class Duel(Game[State, int]):
    name = "duel"
    min_seats = 2
    hands = 1
    inventory = Inventory({"coins": 5, "cards": [1, 2, 3], "deck": [1, 2, 3]}, change)

    def setup(self, table: Table) -> State:
        hands = [player.inventory["deck"] for player in table.players]
        coins = [player.inventory["coins"] for player in table.players]
        return {"hands": hands, "coins": coins, "played": [0, 0], "tricks": [0, 0]}

    def active(self, state: State, seat: int) -> bool:
        return not state["played"][seat]

    def moves(self, state: State, seat: int) -> list[int]:
        return list(state["hands"][seat])

    def move(self, table: Table, state: State, seat: int, move: int) -> None:
        played = state["played"]
        played[seat] = move
        if 0 in played:
            return
        if played[0] != played[1]:
            state["tricks"][played.index(max(played))] += 1
        for hand, card in zip(state["hands"], played, strict=True):
            hand.remove(card)
        state["played"] = [0, 0]

    def view(self, state: State, seat: int) -> State:
        if seat < 0:
            return {"tricks": state["tricks"]}
        hand, coins = state["hands"][seat], state["coins"][seat]
        return {"hand": hand, "coins": coins, "tricks": state["tricks"]}

    def result(self, state: State) -> list[int] | None:
        return None if state["hands"][0] else list(state["tricks"])

    def after_hand(self, table: Table, state: State, ending: Ending) -> Outcome:
        changes = [
            None if seat in ending.resigned else {"add": {"coins": 2 + 3 * score}}
            for seat, score in enumerate(ending.scores)
        ]
        return Outcome(changes=changes)


serve(Duel(), api=2)
