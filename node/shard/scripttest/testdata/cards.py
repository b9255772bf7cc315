"""The game of cards_test.go. Its argument is "afterHand" or "carry"."""

import sys
from typing import Any

from teahouse_worker import Ending, Game, Outcome, Table, serve

State = dict[str, Any]


def playing(state: State) -> list[int]:
    return [s for s, card in enumerate(state["cards"]) if card and s not in state["folded"]]


def chosen(state: State) -> int:
    return playing(state)[int(state["next"]) % len(playing(state))]


def out(state: State) -> list[int]:
    finishes = state["mode"] in ("knockout", "race") and len(playing(state)) > 1
    return [*state["out"], chosen(state)] if finishes and not state["waiting"] else [*state["out"]]


def carry(state: State) -> State:
    return {"next": state["next"], "out": out(state)}


def round_over(table: Table, state: State) -> bool:
    return table.hand >= 5 or len(out(state)) >= table.seats - 1


class Cards(Game[State, str]):
    name, min_seats, max_seats, scoring, draw_offers = "cards", 2, 4, "zero_sum", True

    def setup(self, table: Table) -> State:
        state: State = {"next": table.data["first"], "out": [], "last": "", **(table.carried or {})}
        state |= {"mode": table.data["mode"], "hand": table.hand, "folded": [], "cards": []}
        decided = state["next"] % 7 == 0
        for seat in range(table.seats):
            dealt = seat not in state["out"]
            state["cards"].append(state["next"] if dealt else 0)
            state["next"] += dealt
        state["waiting"] = [] if decided else playing(state)
        return state

    def active(self, state: State, seat: int) -> bool:
        return bool(state["waiting"][0] == seat)

    def move(self, table: Table, state: State, seat: int, move: str) -> None:
        state["waiting"].pop(0)

    def resign(self, table: Table, state: State, seat: int) -> None:
        state["folded"].append(seat)
        state["waiting"] = [other for other in state["waiting"] if other != seat]

    def view(self, state: State, seat: int) -> State:
        card = state["cards"][seat] if seat >= 0 else 0
        scores = self.result(state)
        return {"hand": state["hand"], "last": state["last"], "card": card, "scores": scores}

    def result(self, state: State) -> list[int] | None:
        if state["waiting"]:
            return None
        scores = [0] * len(state["cards"])
        gain = -1 if state["mode"] == "knockout" else 1
        for seat, card in enumerate(state["cards"]):
            if card and playing(state):
                paid = 2 if seat in state["folded"] else gain
                scores[seat] -= paid
                scores[chosen(state)] += paid
        return scores

    def finished(self, state: State, seat: int) -> bool:
        return seat in out(state)


class WithCarry(Cards):
    def carry(self, table: Table, state: State) -> State:
        return carry(state)

    def round_over(self, table: Table, state: State) -> bool:
        return round_over(table, state)


class WithAfterHand(Cards):
    def after_hand(self, table: Table, state: State, ending: Ending) -> Outcome:
        places = table.totals if state["mode"] == "golf" else None
        return Outcome(carry(state) | {"last": ending.reason}, round_over(table, state), places)


serve(WithCarry() if sys.argv[1] == "carry" else WithAfterHand(), api=2)
