package state

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// crowdedSnapshot has one of each record. Its players are, in this order: two at an open table, one that arrives there, one in a
// queue, one in a room, two in a match, one with a correspondence ticket, a challenger, and an idle one.
func crowdedSnapshot(t *testing.T) *coordpb.Snapshot {
	c := newCasino(t, 10)
	c.one(setQueues(append(cashQueue("{}"), QueueMessages(matchQueues(), newest)...)))
	table, _ := c.starts(0, 1)
	c.ordered("key", c.all[5].Player, c.all[6].Player)
	c.arrives(2, table)
	c.joins(3, "standard", ok)
	c.ask(4, create(plainPlay()), ok)
	c.expect(matchJoin(c.all[7], 1), ok)
	c.call(c.sending(c.all[8], byLink), ok)
	return c.decoded()
}

// A replica must not start from a snapshot whose records contradict each other.
func TestInconsistentSnapshotIsRefused(t *testing.T) {
	type snapshot = *coordpb.Snapshot
	const stranger = 999
	noShard := uint64(game.MakeTableID(77, 1))
	outboxOf := func(s snapshot) *coordpb.Shard {
		for _, sh := range s.Shards {
			if len(sh.Outbox) > 0 {
				return sh
			}
		}
		return nil
	}
	seatOf := func(ticket *coordpb.Ticket) []*coordpb.MatchSeat {
		return []*coordpb.MatchSeat{{Player: ticket.Player}}
	}
	whole := crowdedSnapshot(t)
	for name, c := range map[string]struct {
		damage func(snapshot)
		want   string
	}{
		"no seats":              {func(s snapshot) { s.Settings.Seats = 0 }, "invalid settings"},
		"a stake of 0":          {func(s snapshot) { s.Settings.Queues[0].Stakes = []uint32{0} }, "invalid settings"},
		"no hands":              {func(s snapshot) { s.Settings.Queues[0].Hands = []uint32{0} }, "invalid settings"},
		"too many seats":        {func(s snapshot) { s.Settings.Queues[0].Modes[0].Seats = 99 }, "invalid settings"},
		"an empty seat range":   {func(s snapshot) { s.Settings.Queues[0].Modes[0].MinSeats = 4 }, "invalid settings"},
		"team 99":               {func(s snapshot) { s.Settings.Games = []*coordpb.Declaration{{Teams: []uint32{99}}} }, "invalid settings"},
		"a misplaced shard":     {func(s snapshot) { s.Shards[0].Id = 2 }, "stands at position"},
		"a short hash":          {func(s snapshot) { s.Players[0].Last.Hash = []byte{1} }, "hash of 1 bytes"},
		"an empty room":         {func(s snapshot) { s.Rooms[0].Members = nil }, "is empty"},
		"a room without a code": {func(s snapshot) { s.Rooms[0].Code = 0 }, "is empty"},
		"a room twice":          {func(s snapshot) { s.Rooms = append(s.Rooms, s.Rooms[0]) }, "listed twice"},
		"an unknown member":     {func(s snapshot) { s.Rooms[0].Members[0].Player = stranger }, "cannot be in room"},
		"a member twice":        {func(s snapshot) { s.Rooms[0].Members = append(s.Rooms[0].Members, s.Rooms[0].Members[0]) }, "cannot be in room"},
		"a match twice":         {func(s snapshot) { s.Matches = append(s.Matches, s.Matches[0]) }, "listed twice"},
		"an unknown opponent":   {func(s snapshot) { s.Matches[0].Seats[0].Player = stranger }, "players do not match"},
		"a player on two seats": {func(s snapshot) { s.Matches[0].Seats[0] = s.Matches[0].Seats[1] }, "players do not match"},
		"a shared table":        {func(s snapshot) { s.Matches = append(s.Matches, &coordpb.OpenMatch{Id: 1, Table: s.Matches[0].Table}) }, "shares its table"},
		"a transfer to nowhere": {func(s snapshot) { s.Transfers = &coordpb.Transfers{Open: []*coordpb.Transfer{{Target: 77}}} }, "has no target"},
		"a challenge twice": {func(s snapshot) {
			s.Challenges.Challenges = append(s.Challenges.Challenges, s.Challenges.Challenges[0])
		}, "listed twice"},
		"a challenge of no game":    {func(s snapshot) { s.Challenges.Challenges[0].Play = nil }, "incomplete"},
		"an unknown challenger":     {func(s snapshot) { s.Challenges.Challenges[0].Seats[0].Player = stranger }, "players do not match"},
		"a live ticket for a match": {func(s snapshot) { s.MatchTickets, s.Waiting = s.Waiting, nil }, "has no seats"},
		"a match ticket twice":      {func(s snapshot) { s.MatchTickets = append(s.MatchTickets, s.MatchTickets[0]) }, "players do not match"},
		"a seat of another":         {func(s snapshot) { s.MatchTickets[0].Seats[0].Player = stranger }, "players do not match"},
		"a live ticket twice":       {func(s snapshot) { s.Waiting = append(s.Waiting, s.Waiting[0]) }, "players do not match"},
		"a ticket of another":       {func(s snapshot) { s.Waiting[0].Player = s.Players[9].Id }, "players do not match"},
		"a ticket of no player":     {func(s snapshot) { s.Waiting[0].Player = 0 }, "players do not match"},
		"a match in a live queue":   {func(s snapshot) { s.Waiting[0].Seats = seatOf(s.Waiting[0]) }, "cannot wait"},
		"a queue's private table":   {func(s snapshot) { s.Waiting[0].Play = plainPlay() }, "of a table and of a queue"},
		"an item twice":             {func(s snapshot) { outboxOf(s).Outbox = append(outboxOf(s).Outbox, outboxOf(s).Outbox[0]) }, "out of order"},
		"another shard's item":      {func(s snapshot) { outboxOf(s).Outbox[0].Create.Table = noShard }, "out of order"},
		"a match that arrives": {func(s snapshot) {
			ticket := outboxOf(s).Outbox[0].Tickets[0]
			ticket.Seats = seatOf(ticket)
		}, "does not fit"},
		"an arrival elsewhere":    {func(s snapshot) { outboxOf(s).Outbox[0].Create.Arrival.Table++ }, "cannot stay"},
		"a table without a shard": {func(s snapshot) { s.Tables[0].Id = noShard }, "has no shard"},
		"a table twice":           {func(s snapshot) { s.Tables = append(s.Tables, s.Tables[0]) }, "listed twice"},
		"no chairs":               {func(s snapshot) { s.Tables[0].Chairs.Spec.Open = nil }, "has no chairs"},
		"an unknown idle player":  {func(s snapshot) { s.Newcomers = []uint64{stranger} }, "cannot be idle"},
		"an idle player twice":    {func(s snapshot) { s.Newcomers = append(s.Newcomers, s.Newcomers...) }, "cannot be idle"},
		"an idle seated player":   {func(s snapshot) { s.Newcomers = []uint64{s.Players[0].Id} }, "cannot be idle"},
		"an idle opponent":        {func(s snapshot) { s.Newcomers = []uint64{s.Players[5].Id} }, "cannot be idle"},
		"the wrong idle list":     {func(s snapshot) { s.Idle, s.Newcomers = s.Newcomers, nil }, "cannot be idle"},
	} {
		damaged := proto.CloneOf(whole)
		c.damage(damaged)
		data, err := proto.Marshal(damaged)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := Restore(data); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}

// A snapshot is written while later entries change the records that it shares with the state.
func TestSnapshotKeepsChairsRoomsAndMatches(t *testing.T) {
	for name, later := range map[string]func(c casino, table game.TableID, seats []*linkpb.Seat, match game.TableID){
		"a departure": func(c casino, table game.TableID, seats []*linkpb.Seat, _ game.TableID) {
			c.one(staysEnd(table, true, seats[0]))
		},
		"a resignation": func(c casino, _ game.TableID, _ []*linkpb.Seat, match game.TableID) {
			c.one(ended(match, c.all[2].Player))
		},
		"a chosen seat": func(c casino, _ game.TableID, _ []*linkpb.Seat, _ game.TableID) { c.ask(4, choose(1), ok) },
		"new settings": func(c casino, _ game.TableID, _ []*linkpb.Seat, _ game.TableID) {
			c.ask(4, change(playing(3, true)), ok)
		},
		"a transfer": func(c casino, _ game.TableID, _ []*linkpb.Seat, _ game.TableID) { c.one(deciding(1)) },
	} {
		c := newCasino(t, 5)
		table, seats := c.starts(0, 1)
		match := c.ordered("key", c.all[2].Player, c.all[3].Player)
		c.begin(match, nextShard(match))
		c.ask(4, create(plainPlay()), ok)
		c.ask(4, ready(c.room(4).PlayRevision()), ok)
		want, image := string(c.bytes()), c.Snapshot()
		later(c, table, seats, match)
		var got strings.Builder
		if _, err := image.WriteTo(&got); err != nil || got.String() != want || string(c.bytes()) == want {
			t.Errorf("%s has changed the snapshot, or not the state: %v", name, err)
		}
	}
}
