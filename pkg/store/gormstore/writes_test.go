package gormstore_test

import (
	"context"
	"time"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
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
	account := func(id game.PlayerID, name string) store.Account {
		return store.Account{Player: id, Name: name, Key: name, Look: name + "~", Created: now, Logins: []store.Login{{Family: 1, Since: now}}}
	}
	bot := account(7, "bot")
	bot.Owner = 2
	external := func(subject string) store.ExternalLogin { return store.ExternalLogin{Issuer: "id", Subject: subject} }
	hand := handOf(5)
	hand.Game, hand.Scores, hand.Finished = "duel", []int64{-2000, 0, 0, 2000}, now
	hand.Totals, hand.InventoryChanges = hand.Scores, [][]byte{[]byte(`{"add":{"coins":1}}`), nil, nil, nil}
	unstaked := handOf(1)
	unstaked.Unstaked, unstaked.Finished = true, now
	upload := func(n uint32) store.HandResult {
		key := store.HandKey{Cluster: "c", Table: game.UploadedTable(0), Hand: n}
		return store.HandResult{Key: key, Players: ids{2}, Names: []string{"bo"}, Scores: []int64{0}, Finished: now}
	}
	inventory := lookUp(func(ctx context.Context, s *gormstore.Store) any {
		v, _ := s.Inventories.Inventory(ctx, 2, "duel")
		v.JSON = append(v.JSON, ' ')
		return v
	})
	arrival := func(table game.TableID) []store.StayEvent {
		return []store.StayEvent{{Type: store.PlayerArrived, Table: table, Player: 1, Stay: store.Stay{Number: 1}}}
	}
	line := func(from, to game.PlayerID, key uint64) store.Line {
		return store.Line{Player: from, To: to, Text: "hi", At: now, Key: key}
	}
	object := func(id uint64, name string) store.Object {
		return store.Object{ID: id, Bucket: 1, Name: name, At: now, Ends: later}
	}
	piece := func(n byte) store.Piece { return store.Piece{Object: [32]byte{n}, Size: 1} }
	birth := store.Birth{Cluster: "c", Created: now, Voters: []store.Server{{Level: 16}}}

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
		{"SaveSettings", []byte("settings")},
		{"SaveJoinToken", gormstore.JoinToken{Digest: "digest", Role: "node", CreatedMs: 1, ExpiresMs: 2, RevokedMs: 3}},
		{"ChangeCarried", 0, []gormstore.Carried{{CarriedKey: gormstore.CarriedKey{Kind: 1}, Data: []byte("s")}, {CarriedKey: gormstore.CarriedKey{Kind: 2}}}},
		{"Note", []store.Deed{{Nonce: 1, Cluster: "c", At: now, Who: "op"}}},

		{"SaveVisits", map[game.PlayerID]string{1: "Al", 2: "Bo", 3: "Cy"}, now},
		{"SeatInventories", "duel", ids{1, 2}, []byte(`{"coins":0}`)},
		{"WriteInventory", inventory},
		{"ConfirmInventory", inventory},
		{"Rehearse", hand},
		{"Settle", unstaked},
		{"Settle", hand},
		{"Points", 1, 50, now},
		{"Shown", []store.Changed{{Player: 4, Number: 2}}},

		{"Register", account(2, "bo")},
		{"Register", bot},
		{"LinkGuest", 3, external("anonymous")},
		{"RegisterExternal", account(3, "cy"), external("cy")},
		{"LinkExternal", 2, external("bo")},
		{"Change", 2, now, func(a *store.Account) error {
			a.Name, a.Key = a.Name+"b", a.Key+"b"
			return nil
		}},
		{"SaveRevocations", "saved", []token.Revocation{{Number: 1, Player: 2, Family: 3}}},
		{"Climb", store.Rung{Player: 7, Turn: 1, Hand: []byte("h")}},
		{"Climb", store.Rung{Player: 7, Turn: 2, Hand: []byte("h")}},

		{"Ask", 1, 2, 10, now},
		{"Ask", 2, 1, 10, now},
		{"Ask", 4, 2, 4, now},
		{"Ask", 4, 3, 1, now},
		{"Drop", 1, 2},
		{"Block", 3, 4, true, 10, now},
		{"Block", 3, 4, false, 10, now},
		{"Say", []store.Line{line(2, 0, 1), line(3, 0, 2), line(1, 0, 3)}},
		{"Whisper", line(2, 1, 4)},
		{"Read", 1, 2},
		{"Announce", store.Announcement{En: "hello", At: now}},
		{"RemoveAnnouncement", 1},

		{"Daily", store.Daily{Day: 9, Secret: []byte("s"), Rules: []byte("{}")}},
		{"Begin", store.Attempt{Day: 9, Player: 1, State: []byte("s")}},
		{"Answer", store.Attempt{Day: 9, Player: 1, Answers: 1, State: []byte("s"), Done: true}},
		{"Share", store.Link{Token: "A", Key: store.HandKey{Table: store.DailyTable(9)}, Player: 1, Made: now}, 1},
		{"Share", store.Link{Token: "B", Key: hand.Key, Player: 1, Made: now.Add(time.Second)}, 1},
		{"Unshare", 1, "B"},
		{"Hide", 1, true},
		{"Hide", 1, false},
		{"Upload", upload(1), 9, 1},
		{"Upload", upload(2), 9, 1},
		{"Packed", 1, store.Pack{Object: [32]byte{1}, Made: now}, []store.InPack{{ID: 1, Length: 1}}},
		{"Packed", 1, store.Pack{Object: [32]byte{2}, Made: now}, []store.InPack{}},
		{"Forget", 1, [32]byte{2}},

		{"SaveMatches", "c", []store.Checkpoint{{Match: 8, Table: 8, Changes: 1, Saved: now, State: []byte("s")}}, []store.Turn{{Match: 8, Table: 8, Player: 1}}},
		{"SayInMatch", store.MatchLine{Line: line(2, 0, 5), Match: 8, Players: ids{1, 2}, Hearers: ids{1}}},
		{"ReadMatchLines", 1, 8, 0, 10},
		{"LeaveMatch", "c", store.MatchExit{StayEvent: store.StayEvent{Type: store.PlayerLeft, Table: 8, Player: 1}, Out: wirepb.Out_OUT_TIMEOUT}},
		{"FinishMatch", "c", store.MatchResult{Match: 8, Ended: now, Players: ids{1, 2}}},
		{"SeeMatch", 1, 8},
		{"FenceTable", "c", 9, true},
		{"VoidRound", store.VoidedRound{Cluster: "c", Table: 10}},
		{"RecordStays", "c", arrival(11)},
		{"VoidRound", store.VoidedRound{Cluster: "c", Table: 11}},
		{"RecordStays", "c", arrival(12)},
		{"SaveChallengeEvents", "c", []store.ChallengeEvent{{ID: 1, Players: ids{1}}}},

		{"RecordWebhooks", now, []store.Webhook{{Number: 1}, {Number: 2, Failure: "500", Due: now}}},
		{"DropWebhooks", now, 2},
		{"RedeliverWebhooks", now, store.WebhookFilter{State: store.WebhookDropped}, 0},
		{"ExpireWebhooks", later, 0},

		{"ChangeBucket", store.Bucket{Name: store.ClipsBucket, Made: now}, store.BucketChange{Quota: new(int64(0))}},
		{"ChangeBucket", store.Bucket{Name: "empty", Made: now}, store.BucketChange{Quota: new(int64(9))}},
		{"DropBucket", "empty"},
		{"SetBucketCORS", 1, "<CORSConfiguration/>"},
		{"AddBucketKey", store.BucketKey{Access: "A", Made: now}},
		{"DropBucketKey", "A"},
		{"OpenUpload", object(0, "2-a")},
		{"Reserve", object(0, "2-a"), store.Part{Number: 1}, piece(1)},
		{"RenewUpload", 1, later.Add(time.Hour)},
		{"FinishPart", object(1, "2-a"), store.Part{ID: 1, Object: 2, Number: 1, Sum: []byte{1}}, now},
		{"Publish", object(1, "2-a"), []uint64{1}, now},
		{"Reserve", object(0, "2-a"), store.Part{Number: 1}, piece(2)},
		{"PublishOver", object(3, "2-a"), []uint64{}, now, 1},
		{"ForgetPieces", 1, []store.Piece{piece(1)}},
		{"OpenWithin", object(0, "2-b"), store.Allowance{Prefix: "2-", Objects: 9, Bytes: 9}},
		{"Publish", object(5, "2-b"), []uint64{}, now},
		{"RemoveCurrent", 3, now},
		{"Remove", object(5, "2-b"), now},

		{"Report", store.Report{Cluster: "c", Table: 1, By: 1, About: 2, At: now}},
		{"Complain", store.Complaint{By: 1, Number: 1, At: now}},
		{"ComplainNearby", store.NearbyComplaint{By: 1, Room: 5, Lines: []store.Line{line(2, 0, 6)}, At: now}},
		{"Resolve", "play:1:1:2", "seen", now},
		{"SetChatLimit", 5},
		{"Mute", 3, now},
		{"Ban", store.Ban{Player: 2}},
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
		store.OldAccounts, store.OldLogins, store.OldNames, store.OldDeeds, store.OldReports, store.OldComplaints, store.OldMatches, store.OldLines, store.OldTalks,
		store.OldMutes, store.OldAnnouncements, store.OldRevocations, store.OldDailies, store.OldArchives, store.OldHands, store.OldDays, store.OldVisits, store.OldGuests,
	} {
		all = append(all, call{"Expire", store.Expiry{What: what, Before: later, Limit: 100, Term: 2}})
	}
	return all
}
