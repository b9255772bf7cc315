"""The game of hostile_test.go: it accepts any move, and shows each seat's last one."""

from teahouse_worker import Game, Phase, Prompt, serve


class Echo(Game):
    name, min_seats, partial_moves = "echo", 2, True

    def setup(self, table):
        return {"said": [0, 0], "over": False}

    def active(self, state, seat):
        return True

    def prompt(self, state, seat):
        return Prompt(optional=True)

    def moves(self, state, seat):
        return ["hello"]

    def move(self, table, state, seat, move):
        state["said"][seat] = move

    def phase(self, state):
        return Phase("talk", 60_000)

    def expire(self, table, state):
        state["over"] = True

    def view(self, state, seat):
        return {"said": state["said"]}

    def result(self, state):
        return [1, 0] if state["over"] else None


serve(Echo(), api=2)
