"""All players guess a hidden number at once, and the closest score a point."""

from typing import TypedDict

from teahouse_worker import Game, Option, Table, serve


class State(TypedDict):
    left: int  # questions
    guesses: list[int]  # by seat; 0 = none yet
    points: list[int]  # by seat
    answer: int  # to the previous question


class Quiz(Game[State, int]):
    name, min_seats, max_seats = "quiz", 2, 12
    options = (Option("questions", 3, min=1, max=20),)

    def setup(self, table: Table) -> State:
        left, seats = table.options["questions"], table.seats
        return State(left=left, guesses=[0] * seats, points=[0] * seats, answer=0)

    def active(self, state: State, seat: int) -> bool:
        return state["guesses"][seat] == 0

    def moves(self, state: State, seat: int) -> range:
        return range(1, 11)

    def move(self, table: Table, state: State, seat: int, move: int) -> None:
        state["guesses"][seat] = move
        if 0 in state["guesses"]:
            return
        state["answer"] = table.random.randint(1, 10)
        state["left"] -= 1
        misses = [abs(guess - state["answer"]) for guess in state["guesses"]]
        for other, miss in enumerate(misses):
            state["points"][other] += miss == min(misses)
        state["guesses"] = [0] * table.seats

    def view(self, state: State, seat: int) -> dict[str, object]:
        return {"left": state["left"], "points": state["points"], "answer": state["answer"]}

    def result(self, state: State) -> list[int] | None:
        return state["points"] if state["left"] == 0 else None


if __name__ == "__main__":
    serve(Quiz(), api=2)
