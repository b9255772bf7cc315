"""The game of picks.mjs, on a release's Python library."""

import json
import sys
from typing import Any

import teahouse_worker as worker
from teahouse_worker import Game, Phase, Prompt, Table

Json = dict[str, Any]
NAME, LOG = sys.argv[1:]


def staying(state: Json) -> list[str]:
    return sorted(player for player in state["names"] if player not in state["out"])


def waiting(state: Json) -> list[str]:
    return [player for player in staying(state) if player not in state["picks"]]


def over(state: Json) -> bool:
    return not waiting(state) or len(staying(state)) < 2


def note(call: str, table: Table, **more: object) -> None:
    more |= {key: getattr(table, key) for key in ("hand", "totals", "carried", "late")}
    more |= {"call": call, "ids": [p.id for p in table.players], "openSeats": table.open_seats}
    with open(f"{LOG}.jsonl", "a", encoding="utf-8") as log:
        log.write(json.dumps(more) + "\n")


class Picks(Game[Json, Json]):
    name = NAME
    min_seats = 2
    max_seats = 4
    limit_ms = 600_000
    absence = "wait"
    draw_offers = perfect_information = True

    def setup(self, table: Table) -> Json:
        note("setup", table)
        names = [player.name if player.id else "bot" for player in table.players]
        picks = dict.fromkeys(names, 1) if table.carried == "deal" else {}
        return {"names": names, "picks": picks, "out": [], "finished": [], "effect": ""}

    def active(self, state: Json, seat: int) -> bool:
        return state["effect"] not in ("pause", "fault") and state["names"][seat] in waiting(state)[:1]

    def view(self, state: Json, seat: int) -> Json:
        return {key: state[key] for key in ("picks", "out", "effect")}

    def result(self, state: Json) -> list[int] | None:
        return [state["picks"].get(player, 0) for player in state["names"]] if over(state) else None

    def bot(self, view: object, moves: object, random: object) -> Json:
        return {"pick": 1, "effect": ""}

    def prompt(self, state: Json, seat: int) -> Prompt | None:
        return Prompt(200) if state["effect"] in ("timeout", "forfeit") else None

    def phase(self, state: Json) -> Phase | None:
        return Phase("pause", 200) if state["effect"] in ("pause", "fault") else None

    def finished(self, state: Json, seat: int) -> bool:
        return state["names"][seat] in state["finished"]

    def move(self, table: Table, state: Json, seat: int, move: Json) -> None:
        note("move", table, state=state, seat=seat, move=move)
        state["picks"][state["names"][seat]] = move["pick"]
        state["effect"] = move["effect"]
        if move["effect"] == "finish":
            state["finished"].append(state["names"][seat])

    def timeout(self, table: Table, state: Json, seat: int) -> None:
        note("timeout", table, state=state, seat=seat)
        if state["effect"] == "forfeit":
            table.forfeit()
        state["picks"][state["names"][seat]] = 0
        state["effect"] = ""

    def expire(self, table: Table, state: Json) -> None:
        note("expire", table, state=state)
        if state["effect"] == "fault":
            raise RuntimeError("a deliberate fault")
        state["picks"][waiting(state)[0]] = 0
        state["effect"] = ""


class Resigning(Picks):
    def resign(self, table: Table, state: Json, seat: int) -> None:
        note("resign", table, state=state, seat=seat)
        state["out"].append(state["names"][seat])
        state["effect"] = ""


class Carrying(Picks):
    def carry(self, table: Table, state: Json) -> object:
        note("carry", table, state=state)
        return state["effect"] or None

    def round_over(self, table: Table, state: Json) -> bool:
        note("roundOver", table, state=state)
        if state["effect"] == "strict" and not over(state):
            raise RuntimeError("the state has no result")
        return bool(state["effect"] == "last")


class Plain(Resigning, Carrying):
    pass


class Teams(Carrying):
    min_seats = 4
    teams = ((0, 2), (1, 3))


class After(Resigning):
    def after_hand(self, table: Table, state: Json, ending: "worker.Ending") -> "worker.Outcome":
        note("afterHand", table, state=state, **vars(ending))
        return worker.Outcome(state["effect"] or None, state["effect"] == "last")


if NAME.endswith("after"):
    worker.serve(After(), api=2)
else:
    worker.serve(Teams() if NAME.endswith("teams") else Plain())
