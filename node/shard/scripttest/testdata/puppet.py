"""The game of conformance_test.go.

Its arguments are the variant's settings and the names of its optional methods.
"""

import json
import sys
from typing import Any

from teahouse_worker import Game, Phase, Prompt, Reject, Table, serve

State = dict[str, Any]


def leave(state: State, seat: int, patch: State | None) -> None:
    state["active"] = [other for other in state["active"] if other != seat]
    if not state["active"]:
        state.update(patch or {})


class Puppet(Game[State, State]):
    def setup(self, table: Table) -> State:
        return dict(table.data)

    def active(self, state: State, seat: int) -> bool:
        return seat in state["active"]

    def move(self, table: Table, state: State, seat: int, move: State) -> None:
        state.update(move)
        if "reject" in move:
            raise Reject(move["reject"])
        if "look" in move:
            p = table.players[seat]
            seen = [p.id, p.name, p.team, p.data, table.data["active"], table.elapsed_ms]
            seen.append(table.untimed)
            state["note"] = json.dumps(seen, separators=(",", ":"), ensure_ascii=False)
        if "recall" in move:
            known = [table.hand, table.totals, table.carried, table.open_seats]
            known.append(table.players[seat].chair)
            state["note"] = json.dumps(known, separators=(",", ":"), ensure_ascii=False)
        if "offer" in move:
            table.no_increment()

    def view(self, state: State, seat: int) -> State:
        own = state["own"][seat] if "own" in state and seat >= 0 else ""
        return {"note": state.get("note", ""), "own": own}

    def result(self, state: State) -> list[int] | None:
        return state.get("result")


class Optional(Puppet):
    def moves(self, state: State, seat: int) -> list[State]:
        return list(state.get("moves", []))

    def stage(self, state: State) -> int:
        return int(state.get("stage", 0))

    def prompt(self, state: State, seat: int) -> Prompt | None:
        return Prompt(**state["prompts"][seat]) if state.get("prompts") else None

    def phase(self, state: State) -> Phase | None:
        return Phase(**state["phase"]) if state.get("phase") else None

    def expire(self, table: Table, state: State) -> None:
        state.update(state.get("on_expire", {}))

    def unrated(self, state: State) -> bool:
        return bool(state.get("unrated"))

    def carry(self, table: Table, state: State) -> object:
        if "pad" in state:
            return "<" * state["pad"]
        return [state["carry"], table.totals] if "carry" in state else None

    def round_over(self, table: Table, state: State) -> bool:
        return "goal" in state and max(table.totals) >= state["goal"]

    def finished(self, state: State, seat: int) -> bool:
        return seat in state.get("finished", [])

    def resign(self, table: Table, state: State, seat: int) -> None:
        leave(state, seat, state.get("on_resign"))

    def timeout(self, table: Table, state: State, seat: int) -> None:
        late = ",".join(map(str, table.late))
        state.setdefault("note", f"seat {seat} first of {late} after {table.elapsed_ms}")
        if "on_timeout" not in state:
            table.forfeit()
        leave(state, seat, state.get("on_timeout"))

    def validate(self, table: Table) -> None:
        if "reject" in table.data:
            raise Reject(f"{table.data['reject']} for {table.seats}")


settings, names = map(json.loads, sys.argv[1:])
members = settings | {name: vars(Optional)[name] for name in names}
serve(type("Variant", (Puppet,), members)(), api=2)
