package table

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
	"teahouse/pkg/game/script"
)

// Message returns the exact state of the table. It shares the bytes of events and records with the
// table, which never modifies those, so it may be marshalled later while the table changes.
func (t *Table) Message() *tablepb.Table {
	m := t.withoutEntries()
	m.Entries = t.record.all()
	return m
}

// withoutEntries is Message without the entries of the record.
func (t *Table) withoutEntries() *tablepb.Table {
	m := t.withoutPlay()
	if t.play != nil {
		m.Play = t.play.Snapshot()
	}
	return m
}

// withoutPlay is withoutEntries without the game's hand.
func (t *Table) withoutPlay() *tablepb.Table {
	m := t.message()
	m.Secret, m.ToldVersion = t.secret, t.game.Version()
	t.supervision.save(m)
	t.meter.save(m)
	m.Reason = t.reason
	m.Deal, m.Seed = t.record.deal, t.record.seed
	m.Correspondence = proto.CloneOf(t.match.state)
	m.Pending = t.pending.list[:len(t.pending.list):len(t.pending.list)]
	m.Committed, m.Mixes, m.Delayed = t.seeds.committed, t.seeds.mixes[:len(t.seeds.mixes):len(t.seeds.mixes)], t.delayed
	m.Key, m.Ending, m.FinalView, m.Unrated = t.key, t.results.ending, t.results.finalView, t.results.unrated
	m.Draw, m.Drawn, m.Aborted, m.AbortedBy = t.offers.draw, t.offers.drawn, t.offers.aborted, uint64(t.offers.abortedBy)
	m.Carried, m.Roster = t.carryover.carried, t.roster.message()
	m.Places, m.Answered, m.InventoryWaitMs, m.EndDelayed = t.results.fixedPlaces, t.results.answered, t.inventories.waitingSince, t.endDelayed
	m.PlayedPast, m.PlayedHand = t.results.playedPast, t.results.playedHand
	if t.policy.Endings { // an older table never keeps a hand's end cause between commands, and its replicas may not know the fields
		m.EndReason, m.EndSeats = string(t.cause.Reason), convert[uint32](t.cause.Seats)
	}
	t.clock.SaveRest(m)
	for i, s := range t.seats {
		s.saveRest(m.Seats[i], t.policy.Announces)
	}
	return m
}

// message returns what an archive keeps of a seat, apart from its clock.
func (s *seat) message() *tablepb.Seat {
	m := &tablepb.Seat{
		Player: uint64(s.player), Name: s.name, Total: s.total, Left: s.left,
		Switches: s.switches, Attachment: s.attachment, Epoch: s.epoch, Number: s.number, Hash: s.hash,
		Ready: s.ready, Here: s.here, Comings: s.comings, Released: s.released, Rating: s.rating, Team: s.team, Data: s.data,
		Moved: s.offers.moved, Offers: s.offers.made, Offered: s.offers.waiting, FinishedOrder: s.finishedOrder,
		Fined: s.fined, LostOnTime: s.lostOnTime, Inventory: s.inventory, CreditEndMs: s.CreditEnd,
	}
	if s.stay != nil {
		m.Stay = &tablepb.Stay{Chair: s.stay.Chair, Ticket: s.stay.Ticket}
	}
	return m
}

// saveRest adds the remaining fields of a seat to its message. times says whether to include the events' times.
func (s *seat) saveRest(m *tablepb.Seat, times bool) {
	m.Nonce, m.Gateway, m.Session, m.Credits = s.nonce, s.gateway, s.session, s.credits
	s.part.save(m)
	m.Grown = s.grown
	m.Dropped, m.HandEnd, m.Events = s.stream.dropped, s.stream.handEnd, slices.Clip(s.stream.events)
	if times {
		m.Happened = s.stream.steps()
	}
	if s.Prompt.Number != 0 {
		m.Earlier = s.turn.earlier
	}
	if s.stay != nil {
		m.Stay = proto.CloneOf(s.stay)
	}
}

// loadSeat is the inverse of message and saveRest.
func loadSeat(m *tablepb.Seat) *seat {
	s := &seat{
		player: game.PlayerID(m.GetPlayer()), name: m.GetName(), rating: m.GetRating(), total: m.GetTotal(), left: m.GetLeft(),
		switches: m.GetSwitches(), grown: m.GetGrown(), attachment: m.GetAttachment(), team: m.GetTeam(), data: m.GetData(),
		epoch: m.GetEpoch(), gateway: m.GetGateway(), session: m.GetSession(), number: m.GetNumber(), hash: m.GetHash(),
		nonce: m.GetNonce(), released: m.GetReleased(), ready: m.GetReady(), here: m.GetHere(), comings: m.GetComings(), finishedOrder: m.GetFinishedOrder(),
		fined: m.GetFined(), lostOnTime: m.GetLostOnTime(), part: loadParticipation(m), inventory: m.GetInventory(), credits: m.GetCredits(),
		stream: stream{dropped: m.GetDropped(), events: m.GetEvents(), handEnd: m.GetHandEnd()},
		turn:   turnPrompts{earlier: m.GetEarlier()}, offers: seatOffers{m.GetOffers(), m.GetOffered(), m.GetMoved()},
	}
	if m.Stay != nil {
		s.stay = proto.CloneOf(m.Stay)
	}
	s.stream.recount()
	s.stream.walk(m.GetHappened())
	return s
}

// fitsSeats reports whether a game can play the seats of a table's message. An open table has none before its first hand.
func fitsSeats(m *tablepb.Table, g game.Game) bool {
	seats, open := len(m.GetSeats()), m.GetTiming().GetRounds().GetOpen()
	if sizeOf(m.GetTiming(), seats) > min(g.Seats(), game.MaxSeats) {
		return false
	}
	misplaced := func(s *tablepb.Seat) bool {
		if open == nil {
			return s.Stay != nil
		}
		return s.GetStay().GetChair() < 1 || s.GetStay().GetChair() > open.GetChairs()
	}
	if (open == nil) != (m.Roster == nil) || slices.ContainsFunc(slices.Concat(streamsOf(m), m.GetRoster().GetDeparted()), misplaced) {
		return false
	}
	undealt := open != nil && seats == 0 && m.GetHand() == 0 && len(m.GetSecret()) > 0
	return undealt || seats >= game.TraitsOf(g).MinSeats
}

// withoutSecrets returns the state right before a deal as archives hold it: without the secret, the previous hand,
// gateways, sessions and the backend's key, and with empty streams that keep their numbers.
func (t *Table) withoutSecrets() *tablepb.Table {
	m := t.message()
	if match := t.match.state.GetMatch(); match != 0 {
		m.Correspondence = &tablepb.Correspondence{Match: match, Clocks: t.match.state.GetClocks()}
	}
	if !t.Scripted() { // a scripted hand replays from its recorded positions, and needs no carried value
		m.Carried = t.carryover.carried
	}
	if t.roster != nil {
		m.Roster = &tablepb.Roster{Shown: t.roster.state.Shown}
	}
	for _, p := range t.pending.list {
		m.Pending = append(m.Pending, &tablepb.Pending{Hand: p.GetHand()})
	}
	for i, s := range t.seats {
		m.Seats[i].Dropped = s.stream.last()
		m.Seats[i].HandEnd = min(s.stream.handEnd, s.stream.last())
	}
	return m
}

// message returns what Message and withoutSecrets have in common.
func (t *Table) message() *tablepb.Table {
	m := &tablepb.Table{
		Id: uint64(t.id), Game: t.game.Name(), GameVersion: t.version, Rules: t.stored, Hands: t.hands, Stake: t.stake, Queue: t.queue,
		Timing: t.timing, Phase: t.phase, Hand: t.hand, Dealer: uint32(t.dealer), NextDealer: uint32(t.next),
		Voided: t.voided, Timer: t.clock.timer, TimerDueMs: t.clock.timerDue,
		Data: t.data, Scoring: t.scoring, LastHand: t.lastHand,
		IdleHands: t.carryover.idleHands, ResignedIn: t.carryover.resignedIn,
	}
	for _, s := range t.seats {
		m.Seats = append(m.Seats, s.message())
	}
	if g, is := t.game.(*script.Game); is {
		m.Script = g.Encoded()
	}
	t.clock.Save(m)
	return m
}

// Restore makes a table from a marshalled Message. games finds a game by name; a scripted table carries its own.
func Restore(snapshot []byte, games func(name string) (game.Game, bool)) (*Table, error) {
	var m tablepb.Table
	if err := proto.Unmarshal(snapshot, &m); err != nil {
		return nil, fmt.Errorf("table: %w", err)
	}
	return FromMessage(&m, games)
}

// FromMessage is the inverse of Message. The table keeps parts of m.
func FromMessage(m *tablepb.Table, games func(name string) (game.Game, bool)) (*Table, error) {
	return Stored{Head: m}.Table(games)
}

// withoutHand makes all of the table but its game's hand.
func (s Stored) withoutHand(games func(name string) (game.Game, bool)) (*Table, binding, error) {
	m := s.Head
	id := game.TableID(m.GetId())
	b, err := bindStored(m, games)
	g := b.game
	switch {
	case err != nil:
		return nil, b, fmt.Errorf("table %v: %w", id, err)
	case m.GetGameVersion() > g.Version():
		return nil, b, fmt.Errorf("table %v: version %d of %s, this binary knows up to %d", id, m.GetGameVersion(), g.Name(), g.Version())
	case !fitsSeats(m, g):
		return nil, b, fmt.Errorf("table %v: %d seats", id, len(m.GetSeats()))
	case int(max(m.GetDealer(), m.GetNextDealer())) >= max(len(m.GetSeats()), 1):
		return nil, b, fmt.Errorf("table %v: dealers %d, %d", id, m.GetDealer(), m.GetNextDealer())
	case m.GetPhase() == tablepb.Phase_PLAYING && m.GetPlay() == nil && s.fork == nil && m.GetQuarantine() == nil:
		return nil, b, fmt.Errorf("table %v is in phase PLAYING without a hand", id)
	}
	t := &Table{
		terms: terms{
			game: g, version: m.GetGameVersion(), id: id, secret: m.GetSecret(), rules: b.rules, stored: m.GetRules(), stake: m.GetStake(),
			queue: m.GetQueue(), timing: m.GetTiming(), scoring: m.GetScoring(), data: m.GetData(), key: m.GetKey(),
		},
		round: round{
			phase: m.GetPhase(), hand: m.GetHand(), hands: m.GetHands(), lastHand: m.GetLastHand(), dealer: int(m.GetDealer()), next: int(m.GetNextDealer()),
			delayed: m.GetDelayed(), endDelayed: m.GetEndDelayed(), voided: m.GetVoided(), reason: m.GetReason(),
			roster: loadRoster(m.GetRoster()), carryover: carryover{m.GetCarried(), m.GetIdleHands(), m.GetResignedIn()},
		},
		cause:  ending.Cause{Reason: game.EndReason(m.GetEndReason()), Seats: convert[int](m.GetEndSeats())},
		record: record{deal: m.GetDeal(), seed: m.GetSeed(), entries: m.GetEntries(), packed: s.record.packed, bytes: s.record.bytes},
		clock:  clocks{timer: m.GetTimer(), timerDue: m.GetTimerDueMs()},
		seeds:  seeds{committed: m.GetCommitted(), mixes: m.GetMixes()},
		offers: offers{draw: m.GetDraw(), drawn: m.GetDrawn(), aborted: m.GetAborted(), abortedBy: game.PlayerID(m.GetAbortedBy())},
		results: results{
			ending: m.GetEnding(), finalView: m.GetFinalView(), unrated: m.GetUnrated(), answered: m.GetAnswered(), fixedPlaces: m.GetPlaces(),
			playedPast: m.GetPlayedPast(), playedHand: m.GetPlayedHand(),
		},
		inventories: inventories{waitingSince: m.GetInventoryWaitMs()},
		pending:     pending{list: m.GetPending()},
		meter:       meter{handUse: loadUse(m)},
		match:       match{state: proto.CloneOf(m.GetCorrespondence())},
		supervision: loadSupervision(m),
	}
	for _, p := range m.GetSeats() {
		t.seats = append(t.seats, loadSeat(p))
	}
	t.connect()
	rebuilt := max(m.GetToldVersion(), 1) != g.Version()
	upgraded := !t.Pinned() && g.Version() > t.GameVersion()
	replaced := t.Pinned() && s.From.foreign()
	if rebuilt || upgraded || replaced || b.lacks != nil {
		t.supervision.inherited = true
	}
	if replaced && t.Incompatible() {
		t.supervision.quarantine.Incompatible = anotherBuild
	}
	if rebuilt { // clients may misread the events of another build
		t.events.forget()
	}
	t.clock.Load(m)
	t.opened = t.makeOpened()
	if t.policy.Sleeps {
		t.record.pack()
	}
	return t, b, nil
}

// restoreHand completes a table that withoutHand has made.
func (t *Table) restoreHand(m *tablepb.Table, b binding, from Lineage) error {
	if b.lacks != nil {
		t.startFollowing(b.lacks)
	} else if m.GetPlay() != nil {
		rejected := rejectedSnapshot
		if compareBuild(t.game, m.GetToldVersion(), from) != 0 {
			rejected = rejectedState
		}
		if err := t.restorePlay(m.GetPlay(), rejected); err != nil {
			return fmt.Errorf("table %v: %w", t.id, err)
		}
		if t.cause.Reason != "" && t.Waiting() && !t.handOver() { // a snapshot omits the wrapper of a hand that was cut short
			t.play = cutShort{Hand: t.play}
		}
		t.checkHand(m, from)
	}
	t.supervision.blameBuild(m.GetToldVersion(), from)
	return nil
}

// streamsOf returns the seats and bystanders of a table's message.
func streamsOf(m *tablepb.Table) []*tablepb.Seat {
	return slices.Concat(m.GetSeats(), m.GetRoster().GetBystanders())
}

// dropEvents empties the streams of a table's message. Their numbers stay used.
func dropEvents(m *tablepb.Table) {
	for _, s := range streamsOf(m) {
		s.Dropped, s.Events, s.Happened = s.Dropped+uint64(len(s.Events)), nil, nil
	}
}
