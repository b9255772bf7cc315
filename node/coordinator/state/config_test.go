package state_test

import (
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
)

// apidiff does not look behind an alias into an internal package. This file compiles only while the configuration keeps the fields
// and methods of release 0.5.0, with their types.
var (
	_ = func(n int, u uint32, d time.Duration, text string, is bool, scoring game.Scoring) state.Settings {
		timers := state.Timers{
			TurnLimit: d, Reserve: &d, NoAutoPlay: is, AutoPlayAfter: n, AutoPlayDelay: &d, NoTurnLimit: is, Increment: &d, AutoPlay: is,
			Spectators: &is, Correspondence: is, OpenSeats: &is, CloseAfter: d, Aborts: &is,
		}
		mode := state.Mode{
			Name: text, Game: text, Seats: n, Rules: text, Version: u, Floor: u, MinSeats: n, Scoring: scoring, NoBots: is, JSON: is, Hands: u, NeedsPolicy: is,
		}
		queue := state.Queue{
			Name: text, Modes: []state.Mode{mode}, Stakes: []uint32{u}, Hands: []uint32{u}, BotsAfter: d, Window: u, WidenPerSecond: u, MaxWindow: u,
			ZeroWindow: is, Alone: is, Untimed: is, OpenToBots: is, AbandonAfter: n, AbandonWait: d, Conceal: &is, DesertedAfter: d, StartAfter: d,
			Timers: timers, RatedChallenges: n,
		}
		limits := state.Limits{
			Tickets: n, Queues: n, Idle: n, Pending: n, Tables: n, Rooms: n, OriginIdle: n, OriginBusy: n, Remember: d, Absence: d, PassOver: d,
			Stuck: d, SlackPercent: n, Matches: n, ShardMatches: n, OriginMatches: n,
		}
		return state.Settings{Queues: []state.Queue{queue}, Limits: limits, LedShards: n, Replicas: n}
	}
	_ func(state.Settings, uint32) *coordpb.Settings = state.Settings.Message
	_ func(state.Settings) error                     = state.Settings.Validate
	_ func(state.Settings) state.Settings            = state.Settings.WithDefaults
	_ func(*state.Mode, game.Traits)                 = (*state.Mode).SetTraits
)
