package gormstore_test

import (
	"context"
	"time"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

var (
	// stepwise has the methods that commit several times by design. A repeated call finishes their work.
	stepwise = map[string]bool{"EndInterrupted": true, "RollCall": true}
	// neverCommit has the methods whose transactions only test or lock.
	neverCommit = map[string]bool{"Rehearse": true, "ConfirmInventory": true}
)

// writes is a cluster's life, with a call of every method that writes, and of its longer paths. Each call must succeed.
func writes() []call {
	type ids = []game.PlayerID
	now := time.Unix(1_700_000_000, 0)
	later := now.AddDate(100, 0, 0)
	account := func(id game.PlayerID, name string) game.Account {
		return game.Account{Player: id, Name: name, Key: name, Look: name + "~", Created: now, Logins: []game.Login{{Family: 1, Since: now}}}
	}
	bot := account(7, "bot")
	bot.Owner = 2
	external := func(subject string) game.ExternalLogin { return game.ExternalLogin{Issuer: "id", Subject: subject} }
	hand := handOf(5)
	hand.Game, hand.Scores, hand.Finished = "duel", []int64{-2000, 0, 0, 2000}, now
	hand.Totals, hand.InventoryChanges = hand.Scores, [][]byte{[]byte(`{"add":{"coins":1}}`), nil, nil, nil}
	unstaked := handOf(1)
	unstaked.Unstaked, unstaked.Finished = true, now
	upload := func(n uint32) game.HandResult {
		key := game.HandKey{Cluster: "c", Table: game.UploadedTable(0), Hand: n}
		return game.HandResult{Key: key, Players: ids{2}, Names: []string{"bo"}, Scores: []int64{0}, Finished: now}
	}
	inventory := lookUp(func(ctx context.Context, s *gormstore.Store) any {
		v, _ := s.Inventory(ctx, 2, "duel")
		v.JSON = append(v.JSON, ' ')
		return v
	})
	arrival := func(table game.TableID) []game.StayEvent {
		return []game.StayEvent{{Type: game.PlayerArrived, Table: table, Player: 1, Stay: game.Stay{Number: 1}}}
	}
	line := func(from, to game.PlayerID, key uint64) game.Line {
		return game.Line{Player: from, To: to, Text: "hi", At: now, Key: key}
	}
	object := func(id uint64, name string) game.Object {
		return game.Object{ID: id, Bucket: 1, Name: name, At: now, Ends: later}
	}
	piece := func(n byte) game.Piece { return game.Piece{Object: [32]byte{n}, Size: 1} }
	birth := game.Birth{Cluster: "c", Created: now, Voters: []game.Server{{Level: 16}}}

	all := []call{
		{"Bear", birth},
		{"Reign", 1},
		{"RaiseMark", "mark", 2},
		{"SaveMarks", map[string]int64{"replaced": 1}, map[string]int64{"raised": 1}},
		{"RollCall", 0},
		{"Attest", gormstore.Inquiry{Nodes: []string{"node"}, Disks: []string{"disk"}}, func(e gormstore.Evidence) gormstore.Attestation {
			return gormstore.Attestation{Node: "node", Beacon: now.UnixMilli(), Stamp: gormstore.Stamp{Disk: "disk", Ms: e.Stamps["disk"] + 1}}
		}},
		{"SaveCarryover", gormstore.Carryover{Level: 16}},
		{"ChangeCarried", 0, []gormstore.Carried{{CarriedKey: gormstore.CarriedKey{Kind: 1}, Data: []byte("s")}, {CarriedKey: gormstore.CarriedKey{Kind: 2}}}},
		{"Note", []game.Deed{{Nonce: 1, Cluster: "c", At: now, Who: "op"}}},

		{"SaveVisits", map[game.PlayerID]string{1: "Al", 2: "Bo", 3: "Cy"}, now},
		{"SeatInventories", "duel", ids{1, 2}, []byte(`{"coins":0}`)},
		{"WriteInventory", inventory},
		{"ConfirmInventory", inventory},
		{"Rehearse", hand},
		{"Settle", unstaked},
		{"Settle", hand},
		{"Points", 1, 50, now},
		{"Shown", []game.Changed{{Player: 4, Number: 2}}},

		{"Register", account(2, "bo")},
		{"Register", bot},
		{"LinkGuest", 3, external("anonymous")},
		{"RegisterExternal", account(3, "cy"), external("cy")},
		{"LinkExternal", 2, external("bo")},
		{"Change", 2, now, func(a *game.Account) error {
			a.Name, a.Key = a.Name+"b", a.Key+"b"
			return nil
		}},
		{"SaveRevocations", "saved", []token.Revocation{{Number: 1, Player: 2, Family: 3}}},
		{"Climb", game.Rung{Player: 7, Turn: 1, Hand: []byte("h")}},
		{"Climb", game.Rung{Player: 7, Turn: 2, Hand: []byte("h")}},

		{"Ask", 1, 2, 10, now},
		{"Ask", 2, 1, 10, now},
		{"Ask", 4, 2, 4, now},
		{"Ask", 4, 3, 1, now},
		{"Drop", 1, 2},
		{"Block", 3, 4, true, 10, now},
		{"Block", 3, 4, false, 10, now},
		{"Say", []game.Line{line(2, 0, 1), line(3, 0, 2), line(1, 0, 3)}},
		{"Whisper", line(2, 1, 4)},
		{"Read", 1, 2},
		{"Announce", game.Announcement{En: "hello", At: now}},
		{"RemoveAnnouncement", 1},

		{"Daily", game.Daily{Day: 9, Secret: []byte("s"), Rules: []byte("{}")}},
		{"Begin", game.Attempt{Day: 9, Player: 1, State: []byte("s")}},
		{"Answer", game.Attempt{Day: 9, Player: 1, Answers: 1, State: []byte("s"), Done: true}},
		{"Share", game.Link{Token: "A", Key: game.HandKey{Table: game.DailyTable(9)}, Player: 1, Made: now}, 1},
		{"Share", game.Link{Token: "B", Key: hand.Key, Player: 1, Made: now.Add(time.Second)}, 1},
		{"Unshare", 1, "B"},
		{"Hide", 1, true},
		{"Hide", 1, false},
		{"Upload", upload(1), 9, 1},
		{"Upload", upload(2), 9, 1},
		{"Packed", 1, game.Pack{Object: [32]byte{1}, Made: now}, []game.InPack{{ID: 1, Length: 1}}},
		{"Packed", 1, game.Pack{Object: [32]byte{2}, Made: now}, []game.InPack{}},
		{"Forget", 1, [32]byte{2}},

		{"SaveMatches", "c", []game.Checkpoint{{Match: 8, Table: 8, Changes: 1, Saved: now, State: []byte("s")}}, []game.Turn{{Match: 8, Table: 8, Player: 1}}},
		{"SayInMatch", game.MatchLine{Line: line(2, 0, 5), Match: 8, Players: ids{1, 2}, Hearers: ids{1}}},
		{"ReadMatchLines", 1, 8, 0, 10},
		{"LeaveMatch", "c", game.MatchExit{StayEvent: game.StayEvent{Type: game.PlayerLeft, Table: 8, Player: 1}, Out: wirepb.Out_OUT_TIMEOUT}},
		{"FinishMatch", "c", game.MatchResult{Match: 8, Ended: now, Players: ids{1, 2}}},
		{"SeeMatch", 1, 8},
		{"FenceTable", "c", 9, true},
		{"Void", "c", 10},
		{"RecordStays", "c", arrival(11)},
		{"VoidRound", game.VoidedRound{Cluster: "c", Table: 11}},
		{"RecordStays", "c", arrival(12)},
		{"SaveChallengeEvents", "c", []game.ChallengeEvent{{ID: 1, Players: ids{1}}}},

		{"RecordWebhooks", now, []game.Webhook{{Number: 1}, {Number: 2, Failure: "500", Due: now}}},
		{"DropWebhooks", now, 2},
		{"RedeliverWebhooks", now, game.WebhookFilter{State: game.WebhookDropped}, 0},
		{"ExpireWebhooks", later, 0},

		{"ChangeBucket", game.Bucket{Name: game.ClipsBucket, Made: now}, game.BucketChange{Quota: new(int64(0))}},
		{"ChangeBucket", game.Bucket{Name: "empty", Made: now}, game.BucketChange{Quota: new(int64(9))}},
		{"DropBucket", "empty"},
		{"SetBucketCORS", 1, "<CORSConfiguration/>"},
		{"AddBucketKey", game.BucketKey{Access: "A", Made: now}},
		{"DropBucketKey", "A"},
		{"OpenUpload", object(0, "2-a")},
		{"Reserve", object(0, "2-a"), game.Part{Number: 1}, piece(1)},
		{"RenewUpload", 1, later.Add(time.Hour)},
		{"FinishPart", object(1, "2-a"), game.Part{ID: 1, Object: 2, Number: 1, Sum: []byte{1}}, now},
		{"Publish", object(1, "2-a"), []uint64{1}, now},
		{"Reserve", object(0, "2-a"), game.Part{Number: 1}, piece(2)},
		{"PublishOver", object(3, "2-a"), []uint64{}, now, 1},
		{"ForgetPieces", 1, []game.Piece{piece(1)}},
		{"OpenWithin", object(0, "2-b"), game.Allowance{Prefix: "2-", Objects: 9, Bytes: 9}},
		{"Publish", object(5, "2-b"), []uint64{}, now},
		{"RemoveCurrent", 3, now},
		{"Remove", object(5, "2-b"), now},

		{"Report", game.Report{Cluster: "c", Table: 1, By: 1, About: 2, At: now}},
		{"Complain", game.Complaint{By: 1, Number: 1, At: now}},
		{"ComplainNearby", game.NearbyComplaint{By: 1, Room: 5, Lines: []game.Line{line(2, 0, 6)}, At: now}},
		{"Resolve", "play:1:1:2", "seen", now},
		{"SetChatLimit", 5},
		{"Mute", 3, now},
		{"Ban", game.Ban{Player: 2}},
		{"Unban", 2},
		{"RemoveMessage", 3},
		{"WithdrawMessages", 3},
		{"WithdrawName", 3, "cy", "player-3", []string{"cy"}},
		{"CleanUp", 3},
		{"CleanUp", 3},
		{"Delete", 2, "deleted"},

		{"AcceptLoss", now},
		{"Renew", now},
		{"Bear", birth},
		{"EndInterrupted", "c", map[uint64]bool{}},
	}
	for _, what := range []string{
		game.OldAccounts, game.OldLogins, game.OldNames, game.OldDeeds, game.OldReports, game.OldComplaints, game.OldMatches, game.OldLines, game.OldTalks,
		game.OldMutes, game.OldAnnouncements, game.OldRevocations, game.OldDailies, game.OldArchives, game.OldHands, game.OldDays, game.OldVisits, game.OldGuests,
	} {
		all = append(all, call{"Expire", game.Expiry{What: what, Before: later, Limit: 100, Term: 2}})
	}
	return all
}
