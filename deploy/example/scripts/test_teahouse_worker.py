"""Runs workers as processes, the way a node does: python3 -m unittest"""

import json
import os
import subprocess
import sys
import unittest
from pathlib import Path
from typing import Any

NOISY = """
import os
from teahouse_worker import Game, Reject, serve

class Noisy(Game):
    name, min_seats = "noisy", 2
    def setup(self, table): return {"hands": ["", ""]}
    def active(self, state, seat): return not state["hands"][seat]
    def move(self, table, state, seat, move): exec(move)
    def result(self, state): return state.get("result")
    def stage(self, state): return 4
    def bot(self, view, moves, random): return moves[-1]
    def timeout(self, table, state, seat): state["hands"][seat] = "late"
    def view(self, state, seat):
        state["hands"] = [h if i == seat or not h else "?" for i, h in enumerate(state["hands"])]
        return state

serve(Noisy())
"""


def run(arguments: list[str], *requests: dict[str, Any]) -> tuple[list[Any], str]:
    """Return the description and the replies, and what the worker printed."""
    usual = {"id": 7, "seats": 2, "dealer": 0, "version": 1, "seed": "01", "seat": 0}
    done = subprocess.run(
        ["sh", "-c", 'exec "$@" 3<&0 4>&1 1>&2', "sh", sys.executable, "-B", *arguments],
        input="".join(json.dumps(usual | r, ensure_ascii=False) + "\n" for r in requests),
        cwd=Path(__file__).parent,
        env=os.environ | {"TEAHOUSE_WORKER": "1", "PYTHONIOENCODING": "ascii"},
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    return [json.loads(line) for line in done.stdout.splitlines()], done.stderr


def move(code: str) -> dict[str, Any]:
    return {"op": "move", "state": {"hands": ["", ""]}, "move": code}


class WorkerTest(unittest.TestCase):
    def test_quiz(self) -> None:
        state = {"left": 1, "guesses": [0, 5], "points": [0, 2], "answer": 0}
        (description, first, last, older), printed = run(
            ["quiz.py"],
            {"op": "setup", "options": {"questions": 2}},
            {"op": "move", "state": state, "move": 5},
            {"op": "setup", "options": {}},
        )
        self.assertEqual(older["state"]["left"], 3)
        self.assertEqual(printed, "")
        option = {"key": "questions", "default": 3, "min": 1, "max": 20}
        self.assertEqual(description["options"], [option])
        self.assertEqual((description["moves"], description["bot"]), (True, False))
        self.assertEqual(first["public"], {"left": 2, "points": [0, 0], "answer": 0})
        self.assertEqual((first["active"], first["moves"]), ([0, 1], [list(range(1, 11))] * 2))
        self.assertEqual((last["active"], last["result"]), ([], [1, 3]))

    def test_audiences_go_with_each_position_and_are_checked(self) -> None:
        def play(name: str, returned: str) -> list[Any]:
            method = f"def {name}(self, state, seat): return {returned}\n    def move("
            script = "from teahouse_worker import PUBLIC\n" + NOISY.replace("def move(", method)
            return run(["-c", script], move(""))[0]

        for name in "signal_to", "chat_to":
            told, moved = play(name, "{1 - seat, PUBLIC}")
            self.assertEqual((told["protocol"], told[name]), (4, True))
            self.assertEqual(moved[name], [[-1, 1], [-1, 0]])
        self.assertEqual(play("chat_to", "range(seat)")[1]["chat_to"], [[], [0]])
        for wrong in "None", "1", "[2]", "[-2]", "[0.5]", "['1']", "[True]", "''":
            error = play("chat_to", wrong)[1]["error"]
            self.assertIn("chat_to must return a list of seats from 0 to 1", error)

    def test_check(self) -> None:
        state = {"hands": ["a", ""]}
        requests = {"op": "check", "state": state}, {"op": "check", "state": {"cards": []}}
        (description, fits, renamed), _ = run(["-c", NOISY], *requests)
        self.assertIs(description["check"], True)
        self.assertEqual((fits["state"], fits["active"]), (state, [1]))
        self.assertIn("KeyError", renamed["error"])

    def test_prints_and_redaction(self) -> None:
        code = "print('茶'); os.write(1, b'{'); state['hands'][0] = '碰'"
        (_, reply), printed = run(["-c", NOISY], move(code))
        self.assertEqual(printed, "茶\n{")
        own, public = {"hands": ["碰", ""]}, {"hands": ["?", ""]}
        expected = {"state": own, "public": public, "views": [own, None], "active": [1]}
        self.assertEqual(reply, {"id": 7, "stage": 4, **expected})

    def test_unpaired_surrogate(self) -> None:
        (_, reply), _ = run(["-c", NOISY], move("state['x'] = chr(0xD83C) + '🀄'"))
        self.assertEqual(reply["state"]["x"], "\ud83c🀄")

    def test_bot_timeout_and_reject(self) -> None:
        (_, bot, timeout, reject), _ = run(
            ["-c", NOISY],
            {"op": "bot", "view": {}, "moves": [1, 2]},
            move("") | {"op": "timeout"},
            move("raise Reject('taken')"),
        )
        self.assertEqual(bot, {"id": 7, "move": 2})
        self.assertEqual(timeout["state"], {"hands": ["late", ""]})
        self.assertEqual(reject, {"id": 7, "reject": "taken"})

    def test_errors_name_the_value(self) -> None:
        cases = {
            "1 / 0": "ZeroDivisionError",
            "state['x'] = [float('nan')]": "state['x'][0] is nan",
            "state['x'] = {1}": "state['x'] is an instance of set",
            "state['x'] = {1: 2}": "state['x'] has the non-string key 1",
            "state['x'] = state": "is circular",
            "state['result'] = [0.5, 1]": "result must return None or 2 ints",
            "state['hands'] = ['a', 'b']": "no seat is active",
        }
        (_, *replies), _ = run(["-c", NOISY], *map(move, cases))
        for message, reply in zip(cases.values(), replies, strict=True):
            self.assertIn(message, reply["error"])

    def test_a_setting_that_would_have_no_effect_is_an_error(self) -> None:
        for member, message in {
            "max_players = 4": 'did you mean "max_seats"',
            "spectators = False": 'did you mean "no_spectators"',
            "def on_resign(self): pass": 'did you mean "resign"',
            "def limit_ms(self): return 5": '"limit_ms" needs a value',
            'hands = {"rock"}': '"hands" needs an int',
            "draw_offers = 3": "True or False",
            'inventory = {"initial": {}}': "Inventory(initial=...)",
            "def inventory(self): pass": "Inventory(initial=...)",
            "def hands(self): pass\n    def ask(self): self.hands()": '"hands" needs a value',
        }.items():
            replies, printed = run(["-c", NOISY.replace("def move(", f"{member}\n    def move(")])
            self.assertEqual(replies, [])
            self.assertIn(message, printed)

    def test_methods_are_called_although_the_game_uses_their_names(self) -> None:
        members = """
    def carry(self, table, state): return 5
    def round_over(self, table, state): return True
    def finished(self, state, seat): return True
    def validate(self, setup): pass
    def ask(self, engine): engine.carry, engine.round_over, engine.finished, engine.validate
    def move("""
        script = NOISY.replace("\n    def move(", members)
        (told, moved, ended), _ = run(["-c", script], move(""), {"op": "conclude", "state": {}})
        got = [told[key] for key in ("carries", "ends_round", "validate")]
        self.assertEqual(got, [True, True, True])
        self.assertEqual(moved["finished_seats"], [0, 1])
        self.assertEqual((ended["carry"], ended["ends_round"]), (5, True))

        for old, new, message in (
            ("def ask(", "def phase(", "both phase and expire"),
            ("carry(self, table, ", "carry(self, ", "Game.carry(self, table, state)"),
            ("carry(self, table, state", "carry(self, state, t", "Game.carry(self, table, state)"),
            ("timeout(self, table, ", "timeout(self, ", "Game.timeout(self, table, state, seat)"),
            ("Noisy())", "Noisy(), api=4)", "not 4"),
        ):
            replies, printed = run(["-c", script.replace(old, new)])
            self.assertEqual(replies, [])
            self.assertIn(message, printed)

    def test_after_hand_gets_the_ending_and_its_answer_is_checked(self) -> None:
        def conclude(returned: str, api: str = "", **request: object) -> list:
            method = f"def after_hand(self, table, state, ending): return {returned}\n    def move("
            script = "from teahouse_worker import Outcome\n" + NOISY.replace("def move(", method)
            script = script.replace("Noisy())", f"Noisy(), {api})")
            return run(["-c", script], {"op": "conclude", "state": {}, "seats": 2, **request})[0]

        echo = "Outcome(vars(ending), True, (7, -1))"
        told, ended = conclude(echo, ending={"reason": "draw", "scores": [0, 0]})
        self.assertEqual([told[k] for k in ("after_hand", "carries", "ends_round")], [True] * 3)
        ending = {"reason": "draw", "seats": [], "scores": [0, 0], "resigned": []}
        self.assertEqual(ended, {"id": 7, "ends_round": True, "carry": ending, "places": [7, -1]})
        self.assertEqual(conclude(echo, cut_short=True)[1]["carry"]["reason"], "forfeit")
        self.assertIn("or an Outcome", conclude("{'carry': 1}")[1]["error"])
        self.assertIn("True or False", conclude("Outcome(False, [1, 2])")[1]["error"])
        self.assertIn("2 ints", conclude("Outcome(places=[1, 1.5])")[1]["error"])
        self.assertEqual(conclude("None\n    def carry(self, table, state): pass"), [])

        for api in "api=1", "api=2", "api=3":
            self.assertEqual(conclude(echo, api), conclude(echo))

    def test_async_is_refused_at_startup(self) -> None:
        replies, printed = run(["-c", NOISY.replace("def move", "async def move")])
        self.assertEqual(replies, [])
        self.assertIn("move must not be async", printed)
