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
		if t.clock.timerDue != 0 && !t.clock.Complete() && !t.cmd.out.hurried {
			return
		}
		t.phase = tablepb.Phase_BETWEEN
		t.clock.arm(t.timing.GetNonceMs())
		fallthrough
	case tablepb.Phase_BETWEEN:
		t.seeds.commit(&t.events)
		// Between hands the intermission runs to its end unless all players are ready. Before the first hand the
		// timer only waits for nonces, so the hand is dealt as soon as all have arrived.
		switch {
		case t.roster.holdsDeal(), t.inventories.waitingSince != 0:
			return
		case t.clock.timerDue == 0 || t.cmd.out.hurried:
		case t.hand == 0 && !t.seeds.allContributed(), t.hand > 0 && !t.clock.allReady():
			return
		}
	default:
		return
	}
	// At the limit on unsettled hands, no hand is dealt. The table retries by timer rather than being woken
	// when another table settles, so that its state changes only by its own commands.
	if !t.pending.mayDeal(t.cmd.room) {
		recheck := max(t.timing.GetRecheckMs(), 1)
		if t.clock.timerDue == 0 || t.clock.timerDue > t.cmd.now+uint64(recheck) {
			t.clock.arm(recheck)
		}
		t.delay()
		return
	}
	t.reseat()
	t.deal(t.seeds.nextSeed())
}

// awaitInventories announces a long wait for inventories, and voids a table that has waited too long.
func (t *Table) awaitInventories() {
	waited := t.inventories.waitingSince != 0
	long, tooLong := t.inventories.await(t.cmd.now)
	if long {
		t.delay()
	} else if waited && t.inventories.waitingSince == 0 {
		t.delayed = false
	}
	if tooLong {
		t.voidWithReason("The players' inventories could not be read from the database.")
	}
}

// delay announces that the next hand is late, once per hand.
func (t *Table) delay() {
	if t.delayed || t.secret == nil { // a replay (no secret) is not really delayed: it sets Entry.Room to 0 to prevent the next deal
		return
	}
	t.delayed = true
	t.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_Delayed{Delayed: t.inventories.delayedBody()}})
}

// deal starts the next hand.
func (t *Table) deal(seed [32]byte) {
	t.record.begin(t, seed)
	t.seeds.recordMix()
	t.delayed, t.offers.drawn = false, false
	t.hand++
	t.supervision.inherited = t.supervision.inherited && len(t.carryover.carried) > 0
	t.meter.handUse = handUse{}
	t.dealer = t.next
	t.phase = tablepb.Phase_PLAYING
	t.clock.timerDue = 0
	for _, s := range t.members {
		s.stream.trim()
		s.switches, s.grown = 0, 0
	}
	play, err := t.game.Deal(t.setup(seed))
	t.meter.must(err, "deal")
	t.play = play
	t.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandStarted{
		HandStarted: &wirepb.HandStarted{Hand: t.hand, Dealer: uint32(t.dealer)},
	}})
	t.clock.freshHand()
	t.emitStep(game.Step{Events: play.Opening()})
	for i, s := range t.seats {
		if !s.Attached && !s.Bot && t.policy.AutoPlay == policy.WhenAbsent {
			t.clock.switchTo(i, true, wirepb.AutoPlayChanged_AWAY)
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

// emitStep counts a step of the game, and sends its events and the new Turn.
func (t *Table) emitStep(step game.Step) {
	t.meter.countStep(step, t.cmd.outcome)
	var turn []byte
	if t.nextTurn() {
		turn = encodeTurn(&t.clock.Clock, t.cmd.now)
	}
	t.events.sendStep(step, turn)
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
		s.followTurn(p, t.policy.Remembers)
		if p.Serial == 0 {
			t.clock.Close(i, t.cmd.now)
			if t.opened.GetJson() && closed != 0 {
				t.events.emit(i, encode(&wirepb.TableEvent{Body: &wirepb.TableEvent_Closed{Closed: &wirepb.Closed{Prompt: closed}}}))
			}
			continue
		}
		t.meter.limit("a prompt", len(p.Payload), budget.RawPrompt)
		t.clock.Open(i, p, t.cmd.now)
		s.Prompt.Number = t.events.emit(i, encodePrompt(&s.Prompt, p.Payload))
	}
	t.clock.Continues = false
	switch hold := t.play.Hold(); {
	case hold > 0 && t.clock.timerDue == 0:
		t.clock.arm(t.clock.Pad(t.play, clock.Milliseconds(hold), t.secret, t.clock.timer))
	case hold <= 0:
		t.clock.timerDue = 0
		if _, over := t.play.Result(); !over && !waiting && !t.Waiting() {
			broken("the hand waits for nothing")
		}
	}
}
