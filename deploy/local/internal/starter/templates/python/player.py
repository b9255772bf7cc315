"""The simulated players of a load test: teahouse-bench swarm --player "python3 player.py"."""

from teahouse_worker import Action, SimulatedPlayer, play


def decide(player: SimulatedPlayer) -> Action | None:
    """A player gets its prompt once it has thought for --pace.

    An Action can also have signals, chat and wake_ms.
    """
    if not player.prompt:
        return None
    if player.view["answer"] > 0 and player.random.random() < 0.2:
        return Action(move=player.view["answer"])
    return Action(move=player.random.choice(player.prompt.moves))


play(decide)
