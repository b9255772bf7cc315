package clock

import (
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
)

// Save writes the clock state that archives keep into m. m.Seats must already be filled.
func (c *Clock) Save(m *tablepb.Table) {
	m.Deserted, m.DesertedDueMs = c.Deserted, c.DesertedDue
	for i, s := range c.Seats {
		out := m.Seats[i]
		out.Attached, out.Resigned, out.ReserveMs, out.Rests = s.Attached, s.Resigned, s.Reserve, s.Rests
		out.Auto, out.AutoShown, out.Timeouts, out.Unattended = s.Auto, s.AutoShown, s.Timeouts, s.Unattended
		out.Finished, out.Departed, out.AutoChosen = s.Finished, s.Departed, s.AutoChosen
		if p := &s.Prompt; *p != (Prompt{}) {
			out.Prompt = &tablepb.Prompt{
				Number: p.Number, Serial: p.Serial, OpenedMs: p.Opened, LimitMs: p.Limit, ReserveMs: p.Reserve, WaitMs: p.Wait,
				Secret: p.Secret, Optional: p.Optional, Forfeits: p.Forfeits, EndsMs: p.Ends, DueMs: p.Due, CreditMs: p.Credit, Unsent: p.Unsent,
			}
		}
	}
}

// SaveRest adds what Save omits: the turn, the phase, and the players' latency and pace, which are private.
func (c *Clock) SaveRest(m *tablepb.Table) {
	if t := &c.Turn; len(t.Seats) > 0 || t.Clocks != nil {
		m.Turn = &tablepb.Turn{Seats: t.Seats, OpenedMs: t.Opened, LimitMs: t.Limit, CreditMs: t.Credit}
		if c.Policy.Banks == policy.ChessBanks {
			m.Turn.ReserveMs = t.Reserve
		}
		for _, shown := range t.Clocks {
			m.Turn.Clocks = append(m.Turn.Clocks, shown.message())
		}
	}
	if c.Phase != (Phase{}) {
		m.Period = &tablepb.Period{Serial: c.Phase.Serial, Timer: c.Phase.message(), DueMs: c.Phase.Due}
	}
	if c.Policy.Grace != policy.NoGrace {
		for i, s := range c.Seats {
			m.Seats[i].GraceMs, m.Seats[i].PaceMs = s.Grace, s.Pace
		}
	}
}

// Load is the inverse of Save and SaveRest, for a clock that has its Policy and its seats.
func (c *Clock) Load(m *tablepb.Table) {
	c.Deserted, c.DesertedDue = m.GetDeserted(), m.GetDesertedDueMs()
	for i, in := range m.GetSeats() {
		p := in.GetPrompt()
		*c.Seats[i] = Seat{
			Bot: in.GetPlayer() == 0, Attached: in.GetAttached(), Resigned: in.GetResigned(), Finished: in.GetFinished(), Departed: in.GetDeparted(),
			Reserve: in.GetReserveMs(), Grace: in.GetGraceMs(), Pace: in.GetPaceMs(), Rests: in.GetRests(), CreditEnd: in.GetCreditEndMs(),
			Auto: in.GetAuto(), AutoShown: in.GetAutoShown(), AutoChosen: in.GetAutoChosen(), Timeouts: in.GetTimeouts(), Unattended: in.GetUnattended(),
			Prompt: Prompt{
				Number: p.GetNumber(), Serial: p.GetSerial(), Timer: timerOf(p), Wait: p.GetWaitMs(),
				Secret: p.GetSecret(), Optional: p.GetOptional(), Forfeits: p.GetForfeits(), Ends: p.GetEndsMs(), Due: p.GetDueMs(), Unsent: p.GetUnsent(),
			},
		}
	}
	if t := m.GetTurn(); t != nil {
		c.Turn = Turn{Seats: t.GetSeats(), Timer: timerOf(t)}
		if c.Policy.Banks != policy.ChessBanks {
			c.Turn.Reserve = c.FullReserve()
		}
		for _, shown := range t.GetClocks() {
			c.Turn.Clocks = append(c.Turn.Clocks, timerOf(shown))
		}
	}
	p := m.GetPeriod()
	c.Phase = Phase{Serial: p.GetSerial(), Timer: timerOf(p.GetTimer()), Due: p.GetDueMs()}
}

func (t Timer) message() *tablepb.Timer {
	return &tablepb.Timer{OpenedMs: t.Opened, LimitMs: t.Limit, ReserveMs: t.Reserve, CreditMs: t.Credit}
}

type timerMessage interface {
	GetOpenedMs() uint64
	GetLimitMs() uint32
	GetReserveMs() uint32
	GetCreditMs() uint32
}

func timerOf(m timerMessage) Timer {
	return Timer{m.GetOpenedMs(), m.GetLimitMs(), m.GetReserveMs(), m.GetCreditMs()}
}
