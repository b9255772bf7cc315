# The tests that .ci/run leaves to .ci/long. Both source this file.

# raced lists the packages that .ci/run tests with the race detector: those of the servers and libraries whose code or tests start a
# goroutine or import sync, and whole clusters under a swarm. .ci/long race tests all packages.
raced() {
  git grep -lE '^\s*go |\.Go\(|"sync(/atomic)?"|\.Parallel\(|synctest' -- {gateway,node,pkg,registry,deploy/systest/whole}/'*.go' |
    xargs dirname | sed 's#^#teahouse/#' | grep -xFf - <(go list ./...) | grep -vxFf <(pure; printf 'teahouse/%s\n' "${sequential[@]}")
}

# Each test of these packages computes for long on one goroutine.
sequential=(gateway/web pkg/mahjong/bot pkg/mahjong/tablegame)

# pure lists the packages that DESIGN.md names as pure, where the race detector finds nothing. A test holds them to it.
pure() {
  sed -n '/^Pure packages/p' DESIGN.md | grep -oE '`[a-z/]+`' | tr -d '`' | sed 's#^#teahouse/#'
}

# Tests of limits and volume, which are slow under the race detector and run code that smaller tests run under it.
# The step quick runs them without it, and .ci/long race with it.
heavy=(
  TransferInParts EndlessScriptedHandIsVoided ImageAtAnyByte Conformance ProgressProperties RunFindsMistakes EveryEnding
  TableBeyondALimitEndsWithAReason HandAtTheLimits GamesNamesTheOldestPausedMatches EndlessDesertedTableRestsAndEnds RestoreInParts
  ReadinessWaitsForASampleOfChecks PowerCutsBetweenTheSyncs LargestEntryAndItsSnapshotReachFollowers OnlyWhatWentAheadCounts UpAndDown
  DeathInTheMidst FullRevocationsForgetTheYoungest EventsOfALargeHand OutageOfTheReceiver Years TroubleDoesNotKeepACrowdOut
  SeatedPlayersReturnAtTheClustersPace ALateGatewayGetsItsShare NoSeatFillsTheState ShareOfAScriptedMatchOutlastsItsLeader HostileSeat
  EveryWayToLeaveATable HomesWithoutAVoteKnowNamesAndLogouts CostOfACommitTick CostOfAnIdleCluster ShardsStartWithoutTheCoordinator
  FailedCallChangesNothing StarvedVotersWaitLonger CatchingUpDoesNotDependOnHistory NodesStopTogether OrdersReachMatchesInSteps
  TransportKeepsItsContract GreyLeader FourWritersThroughFailovers PlansMeetTheirAims MissingScriptPausesMatches JSONDeltas
  SnapshotsCostLittleBesideTheLog RollbackCostsOnlyOpenHands
)
heavy=$(IFS='|'; echo "^Test(${heavy[*]})\$")
# Slow tests that take minutes, or compile a release with other libraries. Only .ci/long flakes and .ci/long volume run them.
lengthy='^Test(Itself|RestartOfAKilledGateway|RunningClusterBelowTheBaseLevelIsRefused|Terminal)$'
