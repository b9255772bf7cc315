"""Teahouse game rules in Python 3.10 or later. Copy this file next to your script.

Subclass Game, call serve(YourGame()), and start a node with --game "python3 yours.py".
For the players of a load test, call play.
This file implements the worker protocol with the standard library only.
"""

import difflib
import inspect
import io
import json
import math
import os
import re
import sys
import threading
import time
import traceback
from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, field
from functools import cached_property
from random import Random
from types import CodeType
from typing import Any, BinaryIO, Generic, Literal, TextIO, TypeVar, cast


class _Spectator:
    """The seat of spectators, or a number computed from it. It acts as an int, but is no index.

    Python would read hands[-1] as the last seat's, and asks no subclass of int for its index.
    """

    def __init__(self, number: int) -> None:
        self._number = number

    def __index__(self) -> int:
        raise IndexError("spectators have no seat")

    @property  # type: ignore[misc]
    def __class__(self) -> type:  # for isinstance
        return int

    def __getattr__(self, name: str) -> Any:
        return getattr(self._number, name)

    def __reduce_ex__(self, protocol: object) -> tuple[type, tuple[int]]:  # for copy
        return type(self), (self._number,)


def _like_int(name: str) -> Callable[..., Any]:
    """Return a method of int for _Spectator. A whole number that it computes is no index either."""

    def method(self: _Spectator, *others: Any) -> Any:
        others = tuple(o._number if isinstance(o, _Spectator) else o for o in others)
        number = float(self._number) if float in map(type, others) else self._number
        result = getattr(number, name)(*others)
        if type(result) is not int or name in ("__int__", "__hash__"):
            return result
        return _Remainder(result) if name == "__mod__" else type(self)(result)

    return method


for _name in (
    *("eq", "ne", "lt", "le", "gt", "ge", "hash", "bool", "int", "float", "repr", "format"),
    *("neg", "pos", "abs", "invert", "round", "floor", "ceil", "trunc", "pow", "lshift", "rshift"),
    *("add", "sub", "mul", "truediv", "floordiv", "mod", "divmod", "and", "or", "xor"),
    *("radd", "rsub", "rmul", "rtruediv", "rfloordiv", "rmod", "rpow", "rand", "ror", "rxor"),
):
    setattr(_Spectator, f"__{_name}__", _like_int(f"__{_name}__"))


class _Remainder(_Spectator):
    """Python makes -1 % 2 the number of a seat or a team. This one equals none, also as text."""

    def __eq__(self, other: object) -> bool:
        return False

    def __ne__(self, other: object) -> bool:
        return True

    def __hash__(self) -> int:
        return 0

    def __format__(self, spec: str) -> str:
        return format(-1, spec)

    def __str__(self) -> str:
        return "-1"


PUBLIC = cast(int, _Spectator(-1))
"""The seat of spectators in Game.view. It equals -1, but as an index it finds nothing."""

S = TypeVar("S")
M = TypeVar("M")
Shape = type | Sequence[Any] | Mapping[str, Any]
"""A type, a list with the shape of its items, or a dict with the shapes of its members."""

_REQUESTS, _REPLIES = 3, 4  # file descriptors
_MAX_DEPTH = 200


class Reject(Exception):
    """Raise this in Game.move, Game.validate or Inventory.change to refuse, with a message."""


@dataclass(frozen=True)
class Option:
    """A rule that queues and rooms can set.

    It is an int with min and max, a bool, or a str with choices.
    """

    key: str
    default: int | bool | str
    min: int | None = None
    max: int | None = None
    choices: Sequence[str] | None = None
    label: str | None = None


@dataclass(frozen=True)
class Player:
    """Describes a seat."""

    id: str  # empty for a bot
    name: str
    team: int  # an index into Game.teams; without teams, the seat
    data: Any = None  # private JSON from the backend
    # A position from 1 that is kept while an open table renumbers its seats; elsewhere seat + 1.
    chair: int = field(default=0, compare=False)
    # With Game.inventory: the player's, after the table's earlier hands. It is None in validate.
    inventory: Any = field(default=None, compare=False)


@dataclass(frozen=True)
class Inventory:
    """Gives each player a JSON object of at most 4 KiB, which the database keeps.

    change returns the inventory after a player's request, which may be any JSON, or raises Reject.
    It may run several times for one request. Inventories need cluster level 15.
    """

    # The inventory of a new player, and of every bot. Any other gains the keys that it lacks.
    initial: Mapping[str, Any]
    change: Callable[[dict[str, Any], Any], Mapping[str, Any]] | None = None
    hosted_changes: bool = False  # the hands of rooms and challenges change inventories too
    fill: bool = field(default=False, kw_only=True)  # has no effect


@dataclass(frozen=True)
class Prompt:
    """The terms on which a seat moves."""

    limit_ms: int | None = None  # default: Game.limit_ms
    optional: bool = False  # the seat may move but need not, so it never times out
    secret: bool = False  # other seats and spectators do not learn that the seat is active


@dataclass(frozen=True)
class Phase:
    """A period whose deadline moves do not extend.

    Its time starts when key changes, and again after Game.expire; both give every active
    seat a new prompt. A phase without an active seat is a pause.
    """

    key: str | int  # such as "day 2"; up to 64 bytes, and never sent to a client
    limit_ms: int
    keep_prompts: bool = False  # leave open prompts as they are when key changes


@dataclass(frozen=True)
class Ending:
    """Describes the end of a hand."""

    reason: Literal["result", "deal", "forfeit", "resignation", "departure", "draw", "abort"]
    seats: Sequence[int]  # those that have forfeited, resigned, left or aborted, and so ended it
    scores: Sequence[int]  # its result, or the table's if the rules have none; empty after an abort
    resigned: Sequence[int]  # all seats that have given up the round so far, the earliest first


@dataclass(frozen=True)
class Outcome:
    """What the end of a hand means for its round.

    places ranks the seats in the round so far. A lower int is better, and equal ones share a
    place. Those of the last hand stand, also for seats that have resigned.
    """

    carry: Any = None  # private JSON for the next Table.carried; None keeps the earlier value
    round_over: bool = False  # this hand is the round's last
    places: Sequence[int] | None = None  # None: the totals and the resignations decide
    # By seat, None or a change such as {"set": {"title": "champion"}, "add": {"coins": 10}}. The
    # hand's settlement applies them, once. It needs Game.inventory.
    changes: Sequence[Mapping[str, Mapping[str, Any]] | None] | None = None


@dataclass
class Table:
    """What a method knows besides the state."""

    seats: int
    dealer: int  # a seat that is random in the first hand and advances with each hand
    version: int  # of the rules by which this table plays, up to Game.version
    options: Mapping[str, Any]
    seed: str  # secret, and new for each request
    players: Sequence[Player] = ()  # by seat
    data: Any = None  # private JSON from the backend or a room's host
    untimed: bool = False  # prompts have no visible limit at this table; phases keep theirs
    elapsed_ms: int = 0  # from the seat's prompt to its move; after a timeout, the prompt's limit
    late: Sequence[int] = ()  # in timeout, all seats that have run out of time together
    hand: int = 0  # its number in the round, from 1; below cluster level 12, 0 like all totals
    totals: Sequence[int] = ()  # by seat, before the stake; with this hand once it has ended
    carried: Any = None  # from the hand before
    open_seats: bool = False  # players come and go between hands
    # What has started the table. It is set together with Player.inventory.
    origin: Literal["queue", "room", "challenge", "backend"] | None = None
    forfeited: bool = field(default=False, init=False)
    earns_increment: bool = field(default=True, init=False)

    def forfeit(self) -> None:
        """In Game.timeout, discard the call's changes and make its seat forfeit the hand."""
        self.forfeited = True

    def no_increment(self) -> None:
        """In Game.move, make the move earn no time, as suits an offer."""
        self.earns_increment = False

    @cached_property
    def random(self) -> Random:
        """A random source that follows from the seed."""
        return Random(self.seed)


class Game(ABC, Generic[S, M]):
    """A game with the state S, a dict or list, and the move M. Both are plain JSON.

    Keep nothing in self: consecutive moves of a table may go to different processes.
    """

    name: str  # 1 to 32 letters, digits, hyphens and underscores
    title: str | None = None  # the game's name for players
    help: str | None = None  # explains the rules, as plain text
    min_seats: int | None = None  # from 1 to 16; either alone gives a fixed size
    max_seats: int | None = None
    version: int = 1  # raise it when the rules or the shape of the state change
    scoring: Literal["points", "ranks", "zero_sum"] = "points"
    limit_ms: int = 30_000  # time per move; with an increment there is no default
    reserve_ms: int = 0  # each seat's time bank per hand
    increment_ms: int | None = None  # added to the time bank after each move
    hands: int | None = None  # the default number of hands in a round
    teams: Sequence[Sequence[int]] | None = None  # the seats of each, such as ((0, 2), (1, 3))
    absence: Literal["auto_play", "wait"] | None = None  # what happens to an absent player's seat
    untimed_rooms: bool = False  # private rooms are untimed unless their host chooses otherwise
    hidden_clocks: bool = False  # opponents see a seat's full time bank, not what is left
    no_spectators: bool = False  # tables are closed to spectators by default
    open_replays: bool = False  # after the round, players and their links see every seat
    open_seats: bool = False  # players come and go between hands by default; it excludes teams
    draw_offers: bool = False  # the players can end a hand with equal scores by agreement
    perfect_information: bool = False  # nothing is hidden, so a player can abort before moving
    # "middle" is an average player. Without a strength, a round with bots changes no rating.
    bot_strength: Literal["weak", "middle", "strong"] | None = None
    options: Sequence[Option] = ()
    inventory: Inventory | None = None
    partial_moves: bool = False  # free input: moves may be incomplete, so move must validate
    # The form of free input, such as {"bid": int, "cards": [str], "note?": str}. Its types are int,
    # float, str, bool and object. The node refuses a move that neither has it nor is listed.
    move_shape: Shape | None = None

    @abstractmethod
    def setup(self, table: Table) -> S:
        """Return the state at the start of a hand."""

    @abstractmethod
    def active(self, state: S, seat: int) -> bool:
        """Report whether a seat may move. Without a result or a phase, one must."""

    @abstractmethod
    def move(self, table: Table, state: S, seat: int, move: M) -> None:
        """Apply an active seat's move to the state in place, or raise Reject."""

    @abstractmethod
    def view(self, state: S, seat: int) -> Mapping[str, object]:
        """Return all that a seat, or PUBLIC, may know. The state is a copy."""

    @abstractmethod
    def result(self, state: S) -> Sequence[int] | None:
        """Return the scores by seat once the hand is over, and None until then."""

    # The remaining methods are optional, and are called only if overridden.

    def moves(self, state: S, seat: int) -> Sequence[M]:
        """List an active seat's legal moves. An empty list allows none, without partial_moves."""
        raise NotImplementedError

    def bot(self, view: Mapping[str, Any], moves: Sequence[M], random: Random) -> M:
        """Choose a move from a seat's view. Default: one of moves at random."""
        raise NotImplementedError

    def timeout(self, table: Table, state: S, seat: int) -> None:
        """Act for a seat that ran out of time. Default: the bot's move, or forfeit.

        On a chess clock the default is to forfeit.
        """
        raise NotImplementedError

    def resign(self, table: Table, state: S, seat: int) -> None:
        """React to a resignation, and to a seat that forfeits while the others play on.

        At an open table it is called for every seat that forfeits or leaves.
        """
        raise NotImplementedError

    def stage(self, state: S) -> int:
        """Number the steps of a hand. A change gives active seats a new prompt."""
        raise NotImplementedError

    def prompt(self, state: S, seat: int) -> Prompt | None:
        """Return the terms on which an active seat moves. A change gives it a new prompt."""
        raise NotImplementedError

    def phase(self, state: S) -> Phase | None:
        """Return the current timed phase, if there is one. It needs expire."""
        raise NotImplementedError

    def expire(self, table: Table, state: S) -> None:
        """Change the state in place when the time of a phase is up."""
        raise NotImplementedError

    def validate(self, table: Table) -> None:
        """Raise Reject if a table cannot start with these seats, options and data."""
        raise NotImplementedError

    def unrated(self, state: S) -> bool:
        """Report whether the result of a finished hand must leave the ratings unchanged.

        It is not called if a resignation or a loss on time leaves the hand without a result, so
        that quitting is never free. A casual queue sets "rated": false instead.
        """
        raise NotImplementedError

    def after_hand(self, table: Table, state: S, ending: Ending) -> Outcome | None:
        """React to the end of each hand, unless the table is voided. The state may have no result.

        With this method, hands is only a limit, 10,000 by default. It needs cluster level 13.
        """
        raise NotImplementedError

    def carry(self, table: Table, state: S) -> object:
        """Return Outcome.carry in a game without after_hand.

        It is called only when result has ended a hand; otherwise the earlier value stays.
        """
        raise NotImplementedError

    def round_over(self, table: Table, state: S) -> bool:
        """Return Outcome.round_over in a game without after_hand; hands is then a limit too.

        After a forfeit or a draw, the state has no result.
        """
        raise NotImplementedError

    def finished(self, state: S, seat: int) -> bool:
        """Report whether a seat has no part in the rest of the round, so its player may leave.

        It is public, and must stay true in later hands.
        """
        raise NotImplementedError

    def signal_to(self, state: S, seat: int) -> Collection[int]:
        """List the seats that get this seat's signals, and PUBLIC for spectators.

        Without this method, the game has no signals.
        """
        raise NotImplementedError

    def chat_to(self, state: S, seat: int) -> Collection[int]:
        """List the seats that get this seat's table chat during a hand. Default: everybody.

        PUBLIC stands for the players of an open table who are not dealt in.
        """
        raise NotImplementedError


def serve(game: Game[S, M], *, api: Literal[1, 2, 3] = 2) -> None:
    """Answer the node's requests until it closes the pipe.

    Each method of Game that you override is called, whatever api says.
    """
    if api not in (1, 2, 3):
        raise ValueError(f"this version of teahouse_worker supports api 1 to 3, not {api!r}")
    found = _find_functions(type(game))
    first = _description(game, found)
    usage = f'a Teahouse game. Start it with: teahouse-local --game "python3 {sys.argv[0]}"'
    with _pipes(usage) as (requests, replies):
        print(first, file=replies, flush=True)
        for line in requests:
            print(_answer(game, found, line), file=replies, flush=True)


@contextmanager
def _pipes(usage: str) -> Iterator[tuple[BinaryIO, TextIO]]:
    """Open the requests and the replies, or exit if a person has started the script."""
    if not os.environ.get("TEAHOUSE_WORKER"):
        print(f"This script is {usage}", file=sys.stderr)
        sys.exit(2)
    for stream in sys.stdout, sys.stderr:
        # On a pipe, Python would buffer prints and lose them when the worker is killed.
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace", line_buffering=True)
    for descriptor in _REQUESTS, _REPLIES:
        os.set_inheritable(descriptor, False)
    with (
        open(_REQUESTS, "rb") as requests,
        # UTF-8 cannot hold an unpaired surrogate. backslashreplace writes its JSON escape.
        open(_REPLIES, "w", encoding="utf-8", errors="backslashreplace") as replies,
    ):
        yield requests, replies


@dataclass(frozen=True)
class OpenPrompt:
    """Asks a simulated player for a move."""

    moves: Sequence[Any]  # those that the rules list
    optional: bool


@dataclass(frozen=True)
class Signal:
    """A signal that a simulated player has received."""

    seat: int
    value: Any
    cleared: bool  # the seat has cleared its kept signals


@dataclass
class SimulatedPlayer:
    """A player of a load test; see play."""

    id: int  # numbers the swarm's players from 0
    random: Random
    game: str = ""
    table: str = ""
    hand: int = 0  # from 1
    seat: int = 0
    view: Any = None
    prompt: OpenPrompt | None = None  # None unless the player may move now
    signals: Sequence[Signal] = ()  # the latest 256 since the previous call
    memory: dict[str, Any] = field(default_factory=dict)  # lasts for the whole run


@dataclass(frozen=True, kw_only=True)
class Action:
    """What a simulated player does."""

    move: Any = None  # it needs a prompt
    signals: Sequence[Any] = ()
    keep: bool = False  # the signals are kept ones
    clear: bool = False  # clear the earlier kept signals first
    chat: str = ""
    # Asks for another call after so many milliseconds, and at least 10. It replaces the last one.
    wake_ms: float = 0


def play(decide: Callable[[SimulatedPlayer], Action | None]) -> None:
    """Make this script the players of bench swarm --player.

    decide is called for a player when its view has changed, when it has thought about a prompt
    for the swarm's pace, and after Action.wake_ms.
    """
    command = f'teahouse-bench swarm --player "python3 {sys.argv[0]}"'
    players: dict[int, SimulatedPlayer] = {}
    busy, writing, main = threading.Event(), threading.Lock(), threading.get_ident()

    def watch() -> None:
        """Tell bench where decide is, after four looks in a row that have found it busy."""
        looks = 0
        while True:
            time.sleep(0.2)
            with writing:
                looks = looks + 1 if busy.is_set() else 0
                if looks and looks % 4 == 0:
                    stack = traceback.format_stack(sys._current_frames()[main], limit=10)
                    print(_dumps({"stack": "".join(stack)}), file=replies, flush=True)

    with _pipes(f"a Teahouse player script. Start it with: {command}") as (requests, replies):
        threading.Thread(target=watch, daemon=True).start()
        print('{"player":1}', file=replies, flush=True)
        for line in requests:
            busy.set()
            try:
                actions = [_act(decide(_updated(players, call))) for call in json.loads(line)]
                reply = f'{{"actions":[{",".join(actions)}]}}'
            except Exception:  # noqa: BLE001 - bench reports it and ends the run
                reply = _dumps({"error": traceback.format_exc()})
            with writing:
                busy.clear()
                print(reply, file=replies, flush=True)


def _updated(players: dict[int, SimulatedPlayer], call: dict[str, Any]) -> SimulatedPlayer:
    """Return the player of a call, with all that has changed."""
    if "seed" in call:
        players[call["id"]] = SimulatedPlayer(call["id"], Random(call["seed"]))
    player = players[call["id"]]
    vars(player).update(call.get("place", {}))
    player.view = call.get("view", player.view)
    player.prompt = OpenPrompt(**call["prompt"]) if "prompt" in call else None
    player.signals = [Signal(**signal) for signal in call.get("signals", ())]
    return player


def _act(action: object) -> str:
    """Check and encode what a player script has returned."""
    if action is None:
        return "null"
    if not isinstance(action, Action):
        raise TypeError(f"the function must return None or an Action, not {action!r}")
    members = vars(action).copy()
    members["wakeMs"] = members.pop("wake_ms")
    return _dumps(members)


def _plain(value: object) -> int:
    if isinstance(value, _Spectator):
        return value._number
    raise TypeError(f"JSON cannot hold an instance of {type(value).__name__}")


_dumps = json.JSONEncoder(
    separators=(",", ":"), ensure_ascii=False, allow_nan=False, default=_plain
).encode


def _own(game: Game[S, M]) -> set[str]:
    """Return the names that the author's classes and the instance define."""
    scopes = [game, *(cls for cls in type(game).__mro__ if cls not in Game.__mro__)]
    return {name for scope in scopes for name in vars(scope) if not name.startswith("_")}


_PHASE = ("phase", "expire")  # they count only together
_AUDIENCES = ("signal_to", "chat_to")
_OPTIONAL = (
    *("moves", "bot", "timeout", "resign", "stage", "prompt", *_PHASE, "validate", "unrated"),
    *("carry", "round_over", "finished", "after_hand", *_AUDIENCES),
)
# The types of settings whose names an author may take for a constant. The node checks the others.
_SHAPES: dict[str, tuple[str, Callable[[Any], bool]]] = {
    "title": ("a str", lambda value: isinstance(value, str)),
    "help": ("a str", lambda value: isinstance(value, str)),
    "hands": ("an int", lambda value: _is_whole(value)),
    "teams": ("lists of seats", lambda teams: _all(teams, lambda team: _all(team, _is_whole))),
    "bot_strength": ('"weak", "middle" or "strong"', lambda v: v in ("weak", "middle", "strong")),
}
_ROUND_SETTINGS = ("open_seats", "draw_offers", "perfect_information", "open_replays")


def _is_whole(value: object) -> bool:
    """Judge a number by its value, because division yields a float."""
    return value.is_integer() if isinstance(value, float) else type(value) is int


def _all(items: object, fits: Callable[[Any], bool]) -> bool:
    return isinstance(items, (list, tuple)) and all(map(fits, items))


def _calls(cls: type, name: str) -> bool:
    """Report whether the author's other methods use a member of this name."""

    def uses(code: object) -> bool:
        return isinstance(code, CodeType) and (
            name in code.co_names or any(map(uses, code.co_consts))
        )

    members = (getattr(cls, key, None) for key in dir(cls) if key != name)
    return any(uses(getattr(member, "__code__", None)) for member in members)


def _parameters(cls: type, name: str) -> list[str] | None:
    """Return the parameters of a method, or None if it cannot be called like that of Game."""
    try:
        static = not inspect.isfunction(inspect.getattr_static(cls, name))
        names = list(inspect.signature(getattr(Game, name)).parameters)[static:]
        return list(inspect.signature(getattr(cls, name)).bind(*names).arguments)
    except TypeError:
        return None


def _find_functions(cls: type) -> set[str]:
    """Return the optional methods that the game has. Each must fit that of Game."""
    found = {name for name in _OPTIONAL if getattr(cls, name) not in (None, getattr(Game, name))}
    for name in sorted(found):
        wanted = list(inspect.signature(getattr(Game, name)).parameters)
        given = _parameters(cls, name)
        lacks_partner = name in _PHASE and not found.issuperset(_PHASE)
        if given is None or lacks_partner or _state_misplaced(given, wanted):
            pair = ", and both phase and expire" if name in _PHASE else ""
            needs = f"the parameters of Game.{name}({', '.join(wanted)}){pair}"
            raise TypeError(f'"{name}" needs {needs}; {_RENAME}')
    if "after_hand" in found and found & {"carry", "round_over"}:
        raise TypeError('"after_hand" replaces "carry" and "round_over", so remove those')
    return found


def _state_misplaced(given: list[str], wanted: list[str]) -> bool:
    """Report whether a method takes the state where it gets the table."""
    pairs = zip(reversed(given), reversed(wanted), strict=False)  # a static method has no self
    return ("state", "table") in pairs


def _present(members: dict[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in members.items() if value is not None}


_SETTINGS = (
    *("name", "title", "help", "min_seats", "max_seats", "version", "scoring", "partial_moves"),
    *("limit_ms", "reserve_ms", "increment_ms", "hands", "teams", "absence"),
    *("untimed_rooms", "hidden_clocks", "no_spectators", "bot_strength"),
)
_RENAME = "if it is your own, rename it"


def _description(game: Game[S, M], found: set[str]) -> str:
    for name in dir(Game):
        if inspect.iscoroutinefunction(getattr(game, name)):
            raise TypeError(f"{name} must not be async; call asyncio.run inside it")
    settings = {key: getattr(game, key) for key in _SETTINGS}
    if settings.get("increment_ms") and "limit_ms" not in _own(game):
        del settings["limit_ms"]
    of_round = {name: getattr(game, name) for name in _ROUND_SETTINGS}
    mistakes = _misspelt(game) + _misshapen(game)
    if mistakes:
        raise TypeError("\n".join(mistakes))
    of_round |= {"carries": "carry" in found, "ends_round": "round_over" in found}
    if "after_hand" in found:
        of_round |= {"carries": True, "ends_round": True, "after_hand": True}
    inventory = game.inventory
    audiences = {name: True for name in _AUDIENCES if name in found}
    return _dumps(
        {
            "protocol": 4 if audiences else 3 if inventory else 1,
            **audiences,
            **({"inventory": _declaration(inventory)} if inventory else {}),
            "check": True,
            **_present(settings),
            **({} if game.move_shape is None else {"move_shape": _named(game.move_shape)}),
            **{key: True for key, value in of_round.items() if value is True},
            **{k: k in found for k in ("moves", "bot", "timeout", "resign", "validate")},
            "options": [_present(asdict(option)) for option in game.options],
        }
    )


_TYPE_NAMES = {int: "integer", float: "number", str: "string", bool: "boolean", object: "any"}


def _named(shape: object) -> object:
    """Return a shape with the worker protocol's names in place of types. The node checks the rest."""
    if isinstance(shape, Mapping):
        return {key: _named(member) for key, member in shape.items()}
    if isinstance(shape, (list, tuple)):
        return [_named(item) for item in shape]
    if isinstance(shape, type) and shape in _TYPE_NAMES:
        return _TYPE_NAMES[shape]
    if isinstance(shape, str):
        return shape
    raise TypeError(
        f'"move_shape" needs int, float, str, bool or object, not {shape!r};'
        ' write a list as [int] and a dict as {"bid": int}'
    )


def _misshapen(game: Game[S, M]) -> list[str]:
    """Describe each setting whose value would be ignored."""
    mistakes = []
    for name in (*_SETTINGS, *_ROUND_SETTINGS):
        value = getattr(game, name)
        shape, fits = _SHAPES.get(name, ("", lambda _: True))
        if callable(value):
            mistakes.append(f'"{name}" needs a value, not a method; {_RENAME}')
        elif name in _ROUND_SETTINGS and not isinstance(value, bool):
            mistakes.append(f'"{name}" needs True or False; {_RENAME}')
        elif value is not None and not fits(value):
            mistakes.append(f'"{name}" needs {shape}; {_RENAME}')
    if not isinstance(game.inventory, (Inventory, type(None))):
        mistakes.append(f'"inventory" needs Inventory(initial=...); {_RENAME}')
    return mistakes


def _declaration(inventory: Inventory) -> dict[str, Any]:
    return {
        "initial": json.loads(_encode("inventory.initial", inventory.initial)),
        "change": inventory.change is not None,
        "hosted_changes": inventory.hosted_changes,
        "fill": True,  # nodes of release 0.9.0 fill only on request
    }


# Words that authors use in place of ours.
_SYNONYMS = (
    (r"players?", "seats"),
    (r"^(num)?seats$", "maxseats"),
    (r"^on", ""),
    (r"^(turn|move|time)(limit|time)?(ms)?$|^timeoutms$", "limitms"),
    (r"^(limit|reserve|increment)$", r"\1ms"),
    (r"^(legal|valid)moves$", "moves"),
)


def _misspelt(game: Game[S, M]) -> list[str]:
    """Describe each name like a setting, or a method that the game lacks."""
    own, known = _own(game), {name for name in dir(Game) if not name.startswith("_")} | {"name"}
    cls: type = type(game)
    mistakes = []
    for name in sorted(name for name in own - known if not name.isupper()):
        method = callable(getattr(cls, name, None))
        if method and _calls(cls, name):
            continue
        # A helper method may resemble a method that the game has, as moved resembles move.
        others = known - own if method else known
        alike = (k for k in others if callable(getattr(Game, k, None)) == method)
        missing = {k.replace("_", ""): k for k in alike}
        plain = name.lower().replace("_", "")
        for theirs, ours in _SYNONYMS:
            plain = re.sub(theirs, ours, plain)
        for meant in difflib.get_close_matches(plain, missing, n=1, cutoff=0.83):
            mistakes.append(
                f'"{name}" is not a setting; did you mean "{missing[meant]}"?'
                f' If it is your own, name it "_{name}"'
            )
    return mistakes


_REJECTIONS = {"move": "illegal move", "validate": "invalid setup", "inventory": "invalid request"}


def _answer(game: Game[S, M], found: set[str], line: bytes) -> str:
    request = json.loads(line.decode(errors="replace"))
    try:
        return f'{{"id":{request["id"]},{_perform(game, found, request)}}}'
    except Exception as err:  # noqa: BLE001 - the node logs it and counts it against the table
        standard = _REJECTIONS.get(request["op"])
        if isinstance(err, Reject) and standard:
            return _dumps({"id": request["id"], "reject": str(err) or standard})
        return _dumps({"id": request["id"], "error": traceback.format_exc()})


def _perform(game: Game[S, M], found: set[str], request: dict[str, Any]) -> str:
    """Return the members of a reply other than its id."""
    op = request["op"]
    if op == "bot":
        move = game.bot(request["view"], request.get("moves") or [], Random(request["seed"]))
        return '"move":' + _encode("move", move)
    if op == "inventory" and game.inventory and game.inventory.change:
        changed = game.inventory.change(request["inventory"], request["request"])
        if not isinstance(changed, dict):
            raise TypeError("inventory.change must return the new inventory, or raise Reject")
        return '"inventory":' + _encode("inventory", changed)
    table = _table(game, request)
    if op == "setup":
        return _position(game, found, table.seats, game.setup(table))
    if op == "conclude" and "after_hand" in found:
        return _outcome(game, table.seats, game.after_hand(table, request["state"], _ending(request)))
    if op == "check":
        return _position(game, found, table.seats, request["state"])
    if op == "conclude":
        return _conclusion(game, found, table, request["state"], request.get("cut_short", False))
    keys = {
        "move": ("state", "seat", "move"),
        "timeout": ("state", "seat"),
        "resign": ("state", "seat"),
        "expire": ("state",),
        "validate": (),
    }.get(op)
    if keys is None:
        raise ValueError(f"unsupported request {op!r}")
    returned = getattr(game, op)(table, *(request[key] for key in keys))
    if op == "validate":
        if returned not in (None, True):
            raise TypeError("validate must return None, or raise Reject")
        return '"reject":null'
    if all(returned is not allowed for allowed in (None, True, request["state"])):
        hint = "; to refuse a move, raise Reject" if op == "move" else ""
        raise TypeError(f"{op} must change the state in place and return None{hint}")
    if not table.forfeited:
        mark = ',"no_increment":true' if op == "move" and not table.earns_increment else ""
        return _position(game, found, table.seats, request["state"]) + mark
    if op != "timeout":
        raise RuntimeError("only timeout may call table.forfeit")
    return '"forfeit":true'


def _table(game: Game[S, M], request: dict[str, Any]) -> Table:
    players = request.get("players") or [{"team": seat} for seat in range(request["seats"])]
    return Table(
        seats=request["seats"],
        dealer=request["dealer"],
        version=request["version"],
        # The table may be older than an option.
        options={o.key: o.default for o in game.options} | (request.get("options") or {}),
        seed=request["seed"],
        players=[_player(game, p, chair) for chair, p in enumerate(players, 1)],
        data=request.get("data"),
        untimed=request.get("untimed", False),
        elapsed_ms=request.get("elapsed_ms", 0),
        late=request.get("late", [request["seat"]] if request["op"] == "timeout" else []),
        hand=request.get("hand", 0),
        totals=request.get("totals") or [0] * request["seats"],
        carried=request.get("carried"),
        open_seats=request.get("open_seats", False),
        origin=request.get("origin"),
    )


def _player(game: Game[S, M], p: dict[str, Any], chair: int) -> Player:
    data, chair, inventory = p.get("data"), p.get("chair", chair), p.get("inventory")
    declared = game.inventory
    if declared and inventory is not None:  # the table may be older than a key
        inventory = json.loads(_dumps(declared.initial)) | inventory
    return Player(p.get("id", ""), p.get("name", ""), p["team"], data, chair, inventory)


def _ending(request: dict[str, Any]) -> Ending:
    # A table that began before the script had after_hand sends only cut_short.
    given = request.get("ending") or {"reason": "forfeit" if request.get("cut_short") else "result"}
    lists = (given.get(key, []) for key in ("seats", "scores", "resigned"))
    return Ending(given["reason"], *lists)


def _outcome(game: Game[S, M], seats: int, returned: Outcome | None) -> str:
    """Check and encode what after_hand has returned."""
    outcome = Outcome() if returned is None else returned
    if not isinstance(outcome, Outcome):
        raise TypeError(f"after_hand must return None or an Outcome, not {outcome!r}")
    if not isinstance(outcome.round_over, (bool, type(None))):
        raise TypeError(
            f"round_over must be True or False, not {outcome.round_over!r};"
            " the order is Outcome(carry, round_over, places)"
        )
    places = outcome.places
    if places is not None and not _are_scores(places, seats):
        raise TypeError(f"places must be None or {seats} ints, not {places!r}")
    ends, listed = _dumps(bool(outcome.round_over)), _dumps(places and list(map(int, places)))
    reply = f'"ends_round":{ends},"carry":{_encode("carry", outcome.carry)},"places":{listed}'
    changes = outcome.changes
    if changes is None:
        return reply
    if not game.inventory:
        raise TypeError("changes need a game with an Inventory")
    if not isinstance(changes, (list, tuple)) or len(changes) != seats:
        raise TypeError(f"changes must be a list with a change or None for each of {seats} seats")
    return f'{reply},"inventory_changes":{_encode("changes", changes)}'


def _are_scores(value: object, seats: int) -> bool:
    return isinstance(value, Sequence) and len(value) == seats and all(map(_is_whole, value))


def _conclusion(game: Game[S, M], found: set[str], table: Table, state: S, cut_short: bool) -> str:
    """Call carry and round_over."""
    ends = "round_over" in found and game.round_over(table, json.loads(_dumps(state)))
    carried = game.carry(table, state) if "carry" in found and not cut_short else None
    return f'"ends_round":{_dumps(bool(ends))},"carry":{_encode("carry", carried)}'


class _RealInt(int):
    """The seat of spectators for code that takes nothing but an int, such as json.dumps."""


class _Seatless(list[Any]):
    """A list in which spectators find None."""

    def __getitem__(self, index: Any) -> Any:
        return None if isinstance(index, (_Spectator, _RealInt)) else super().__getitem__(index)


def _seatless(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _seatless(member) for key, member in value.items()}
    return _Seatless(map(_seatless, value)) if isinstance(value, list) else value


def _public_view(game: Game[S, M], saved: str) -> tuple[object, str]:
    """Return the spectators' view, and a warning if it has treated them as a seat."""
    try:
        return game.view(json.loads(saved), PUBLIC), ""
    except Exception as err:  # noqa: BLE001 - the players' views do not depend on this one
        needs_int = isinstance(err, TypeError) and "JSON serializable" in str(err)
        warning = (
            "view treats spectators as a seat, so they get None for that part, or an empty view."
            f" Spectators are seat -1, so test for seat == PUBLIC first\n{traceback.format_exc()}"
        )
    shown: object = {}
    if game.perfect_information:  # nothing is hidden, so "XO"[seat] does no harm
        with suppress(Exception):
            return game.view(json.loads(saved), -1), ""
    with suppress(Exception):
        shown = game.view(_seatless(json.loads(saved)), _RealInt(-1) if needs_int else PUBLIC)
        if _dumps(shown) == _dumps(game.view(json.loads(saved), -1)):  # the view drops that part
            warning = ""
    return shown, warning


def _position(game: Game[S, M], found: set[str], seats: int, state: S) -> str:
    if not isinstance(state, (dict, list)):
        raise TypeError(f"setup must return a dict or a list, not {type(state).__name__}")
    saved = _encode("state", state)

    shown, warning = _public_view(game, saved)

    def view(seat: int) -> str:
        text = _encode("view", shown if seat < 0 else game.view(json.loads(saved), seat))
        if text[0] != "{":
            raise TypeError(f"the view of seat {seat} must be a dict")
        return text

    public = view(-1)
    views = [own if (own := view(seat)) != public else "null" for seat in range(seats)]
    reply = f'"state":{saved},"public":{public}'
    if warning:
        reply += f',"warnings":{_dumps([warning])}'
    if any(own != "null" for own in views):
        reply += f',"views":[{",".join(views)}]'

    current: S = json.loads(saved)
    if "finished" in found:
        finished = [seat for seat in range(seats) if game.finished(current, seat)]
        reply += f',"finished_seats":{_dumps(finished)}'
    result = game.result(current)
    if result is not None:
        if not _are_scores(result, seats):
            raise TypeError(f"result must return None or {seats} ints, not {result!r}")
        if "unrated" in found and game.unrated(current):
            reply += ',"unrated":true'
        return f'{reply},"active":[],"result":{_dumps(list(map(int, result)))}'

    active = [seat for seat in range(seats) if game.active(current, seat)]
    phase = game.phase(current) if "phase" in found else None
    if not active and not phase:
        raise ValueError("the hand has no result, and no seat is active")
    reply += f',"active":{_dumps(active)}'
    if phase:
        reply += f',"phase":{_terms(phase, Phase)}'
    if "prompt" in found:
        prompts = [game.prompt(current, s) if s in active else None for s in range(seats)]
        reply += f',"prompts":[{",".join(_terms(p, Prompt) if p else "null" for p in prompts)}]'
    if "moves" in found:
        moves = [list(game.moves(current, s)) if s in active else None for s in range(seats)]
        reply += f',"moves":{_encode("moves", moves)}'
    for name in _AUDIENCES:
        if name in found:
            lists = [_audience(name, getattr(game, name)(current, s), s, seats) for s in range(seats)]
            reply += f',"{name}":{_dumps(lists)}'
    if "stage" in found:
        stage = game.stage(current)
        if not _is_whole(stage):
            raise TypeError(f"stage must return an int, not {stage!r}")
        reply += f',"stage":{int(stage)}'
    return reply


def _audience(name: str, listed: object, sender: int, seats: int) -> list[int]:
    """Check what signal_to or chat_to has returned for a sender."""

    def is_seat(seat: Any) -> bool:
        return seat is PUBLIC or (_is_whole(seat) and -1 <= seat < seats)

    if not isinstance(listed, (list, tuple, set, frozenset, range)) or not all(map(is_seat, listed)):
        raise TypeError(
            f"{name} must return a list of seats from 0 to {seats - 1}, or PUBLIC,"
            f" but for seat {sender} it returned {listed!r}"
        )
    return sorted(map(int, listed))


def _terms(value: Prompt | Phase, kind: type) -> str:
    """Check and encode a prompt or a phase."""
    if type(value) is not kind:
        raise TypeError(f"{kind.__name__.lower()} must return None or a {kind.__name__}")
    if not _is_whole(value.limit_ms) and (kind is Phase or value.limit_ms is not None):
        raise TypeError(f"limit_ms of a {kind.__name__} must be an int, not {value.limit_ms!r}")
    limit_ms = None if value.limit_ms is None else int(value.limit_ms)
    if isinstance(value, Prompt):
        flags = {"optional": bool(value.optional), "secret": bool(value.secret)}
        return _dumps({"limit_ms": limit_ms, **flags})
    keep = bool(value.keep_prompts)
    return _dumps({"key": str(value.key), "limit_ms": limit_ms, "keep_prompts": keep})


def _encode(name: str, value: object) -> str:
    """Encode a value that JSON holds unchanged, except that tuples become lists."""
    if problem := _not_json(value, 0):
        raise TypeError(f"{name}{problem}, which JSON cannot hold")
    return _dumps(value)


_SCALARS = frozenset((int, str, bool, type(None)))


def _not_json(value: object, depth: int) -> str:
    """Return the path and kind of the first part of value that JSON would change, or ""."""
    if depth > _MAX_DEPTH:
        return f" is circular or more than {_MAX_DEPTH} levels deep"
    if isinstance(value, dict):
        for key, member in value.items():
            if not isinstance(key, str):
                return f" has the non-string key {key!r}"
            if type(member) not in _SCALARS and (problem := _not_json(member, depth + 1)):
                return f"[{key!r}]{problem}"
    elif isinstance(value, (list, tuple)):
        for index, member in enumerate(value):
            if type(member) not in _SCALARS and (problem := _not_json(member, depth + 1)):
                return f"[{index}]{problem}"
    elif isinstance(value, float):
        return "" if math.isfinite(value) else f" is {value}"
    elif value is not None and not isinstance(value, (int, str)):
        return f" is an instance of {type(value).__name__}"
    return ""
