package table

// A correspondence match keeps its own time, which differs from its shard's log time once a transfer has frozen or moved it. Its
// timers and archives hold only its own time. The exported methods take and return log time.

// offset returns the match's time minus the log time, modulo 2⁶⁴. It is 0 at a live table.
func (t *Table) offset() uint64 { return uint64(t.saving.state.GetClockOffsetMs()) }

// matchTime converts log time to the match's time.
func (t *Table) matchTime(logMS uint64) uint64 { return logMS + t.offset() }

// logTime converts a deadline from the match's time to log time; 0 means none. A deadline before log time 1 is clamped to 1.
func (t *Table) logTime(due uint64) uint64 {
	if due == 0 {
		return 0
	}
	return uint64(max(int64(due-t.offset()), 1))
}

// matchMoment converts a Moment from log time to the match's time.
func (t *Table) matchMoment(now Moment) Moment { return Moment{t.matchTime(now.LogMS), now.Wall} }

// thaw subtracts the duration of a transfer's freeze from the match's time.
func (t *Table) thaw(frozenMS uint64) { t.saving.state.ClockOffsetMs -= int64(frozenMS) }
