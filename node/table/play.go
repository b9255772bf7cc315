package table

import (
	"slices"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// nextHand deals the next hand unless the table still waits for something.
func (t *Table) nextHand() {
	t.tendRoster()
	t.awaitInventories()
	switch t.phase {
	case tablepb.Phase_WAITING:
		if t.timerDue != 0 && !t.clock.Complete() && !t.cmd.out.hurried {
			return
		}
		t.phase = tablepb.Phase_BETWEEN
		t.arm(t.timing.GetNonceMs())
		fallthrough
	case tablepb.Phase_BETWEEN:
		t.commit()
		// Between hands the intermission runs to its end unless all players are ready. Before the first hand the
		// timer only waits for nonces, so the hand is dealt as soon as all have arrived.
		switch {
		case t.roster.holdsDeal(), t.inventoryWait != 0:
			return
		case t.timerDue == 0 || t.cmd.out.hurried:
		case t.hand == 0 && !t.allContributed(), t.hand > 0 && !t.allReady():
			return
		}
	default:
		return
	}
	// At the limit on unsettled hands, no hand is dealt. The table retries by timer rather than being woken
	// when another table settles, so that its state changes only by its own commands.
	if !t.mayDeal() {
		recheck := max(t.timing.GetRecheckMs(), 1)
		if t.timerDue == 0 || t.timerDue > t.cmd.now+uint64(recheck) {
			t.arm(recheck)
		}
		t.delay()
		return
	}
	t.reseat()
	t.deal(t.nextSeed())
}

// delay announces that the next hand is late, once per hand.
func (t *Table) delay() {
	if t.delayed || t.secret == nil { // a replay (no secret) is not really delayed: it sets Entry.Room to 0 to prevent the next deal
		return
	}
	t.delayed = true
	t.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_Delayed{Delayed: t.delayedBody()}})
}

// delayedBody says why a hand is late.
func (t *Table) delayedBody() *wirepb.Delayed {
	if t.inventoryWait != 0 {
		return &wirepb.Delayed{Code: wirepb.Code_UNAVAILABLE}
	}
	return &wirepb.Delayed{Code: wirepb.Code_SETTLEMENT_DELAYED}
}

// deal starts the next hand.
func (t *Table) deal(seed [32]byte) {
	t.record.begin(t, seed)
	t.recordMix()
	t.delayed, t.offers.drawn = false, false
	t.hand++
	t.supervision.deal(len(t.memory.carried) > 0)
	t.dealer = t.next
	t.phase = tablepb.Phase_PLAYING
	t.timerDue = 0
	for _, s := range t.members {
		s.stream.trim()
		s.switches, s.grown = 0, 0
	}
	play, err := t.game.Deal(t.setup(seed))
	t.must(err, "deal")
	t.play = play
	t.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandStarted{
		HandStarted: &wirepb.HandStarted{Hand: t.hand, Dealer: uint32(t.dealer)},
	}})
	t.freshHand()
	t.emitStep(game.Step{Events: play.Opening()})
	for i, s := range t.seats {
		if !s.Attached && !s.Bot && t.policy.AutoPlay == policy.WhenAbsent {
			t.switchTo(i, true, wirepb.AutoPlayChanged_AWAY)
		}
	}
	t.updatePrompts()
	t.noteCause(game.ByDeal)
	resigned := t.resignAgain()
	t.passAbsent()
	if resigned || t.policy.Remembers { // a resignation, or stakes carried over from the last hand, may end this one at its deal
		t.endHand()
	}
	t.nextDeserted()
}

// emitStep appends a step's events to the seats' streams. A new Turn goes with each seat's last event, or alone.
func (t *Table) emitStep(step game.Step) {
	t.countStep(step)
	t.witness.sees(t, step)
	var told [game.MaxSeats]int // 1-based index of each seat's last event in the step; 0 = none
	var turn []byte
	if t.nextTurn() {
		turn = encodeTurn(&t.clock, t.cmd.now)
		for n, e := range step.Events {
			for i, payload := range e.Seats {
				if payload != nil {
					told[i] = n + 1
				}
			}
		}
	}
	for n, e := range step.Events {
		var last, event []byte // most events have the same payload for all seats: encode it once
		var lastTurn bool
		for i, payload := range e.Seats {
			if payload == nil {
				continue
			}
			withTurn := turn != nil && told[i] == n+1
			if event == nil || !sameSlice(payload, last) || withTurn != lastTurn {
				last, lastTurn, event = payload, withTurn, nil
				if withTurn {
					event = encodeGame(payload, turn)
				} else {
					event = encodeGame(payload, nil)
				}
			}
			t.emit(i, event)
		}
	}
	for i := range t.seats {
		if turn != nil && told[i] == 0 {
			t.emit(i, turn)
		}
	}
	t.publishStep(step, turn)
}

// nextTurn passes the hand's prompts and phase to the clock, and reports whether there is a new Turn to send.
func (t *Table) nextTurn() bool {
	t.cmd.prompts = slices.Grow(t.cmd.prompts[:0], len(t.seats))
	prompted := false
	for i := range t.seats {
		t.cmd.prompts = append(t.cmd.prompts, t.play.Prompt(i))
		t.policy.Admit(&t.cmd.prompts[i])
		prompted = prompted || t.cmd.prompts[i].Serial != 0
	}
	var phase game.Phase
	h, phased := t.play.(game.Phased)
	phased = phased && t.policy.FullContract
	over := false
	if announced := phased || t.policy.WholeViews; announced && !prompted { // only these kinds of game get a Turn while no seat has a prompt
		_, over = t.play.Result()
	}
	if phased && !over {
		if phase = h.Phase(); phase.Serial == 0 && t.Waiting() { // keep the current phase until the script's worker answers
			phase.Serial = t.clock.Phase.Serial
		}
	}
	return t.clock.Step(t.cmd.prompts, phase, over, t.cmd.now)
}

// updatePrompts must be called after emitStep. It applies the prompts that the step has closed or opened, and starts or stops the
// timer for the game's hold (game.Hand.Hold).
func (t *Table) updatePrompts() {
	t.noteFinished()
	waiting := t.clock.Phase.Due != 0
	for i, s := range t.seats {
		p := t.cmd.prompts[i]
		required := p.Serial != 0 && !p.Optional
		waiting = waiting || required
		if p.Serial == s.Prompt.Serial {
			continue
		}
		closed := s.Prompt.Number
		t.followTurn(s, p)
		if p.Serial == 0 {
			t.clock.Close(i, t.cmd.now)
			if t.opened.GetJson() && closed != 0 {
				t.emit(i, encode(&wirepb.TableEvent{Body: &wirepb.TableEvent_Closed{Closed: &wirepb.Closed{Prompt: closed}}}))
			}
			continue
		}
		t.limit("a prompt", len(p.Payload), budget.RawPrompt)
		t.clock.Open(i, p, t.cmd.now)
		s.Prompt.Number = t.emit(i, encodePrompt(&s.Prompt, p.Payload))
	}
	t.clock.Continues = false
	switch hold := t.play.Hold(); {
	case hold > 0 && t.timerDue == 0:
		t.arm(t.clock.Pad(t.play, clock.Milliseconds(hold), t.secret, t.timer))
	case hold <= 0:
		t.timerDue = 0
		if _, over := t.play.Result(); !over && !waiting && !t.Waiting() {
			broken("the hand waits for nothing")
		}
	}
}
