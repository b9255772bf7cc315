# The tests that .ci/run leaves to .ci/long. Both source this file.

# Tests that take a minute or so under the race detector. The step quick runs them without it, and .ci/long race with it.
heavy='^Test(FixturesRead|Replays|TransferInParts|EndlessScriptedHandIsVoided|ImageAtAnyByte|Conformance|ProgressProperties|RunFindsMistakes|EveryEnding)$'
# Slow tests that take minutes. Only .ci/long flakes and .ci/long volume run them.
lengthy='^Test(Itself|RestartOfAKilledGateway|Terminal)$'
