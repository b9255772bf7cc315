package chat

import (
	"cmp"
	"slices"

	"teahouse/pkg/wire/wirepb"
)

// maxKept limits the messages that a Follower retains.
const maxKept = 200

// Follower is a client's view of one chat. It merges pushed messages, which may be reordered or lost, with fetched ones, and
// removes duplicates. The zero value is empty. gateway/web does the same, in src/ui/people/talk.ts.
type Follower struct {
	Lines []*wirepb.ChatLine // the newest 200, by number; unnumbered ones stay where they arrived
	Until uint64             // every message up to this number is known, or precedes the first line
}

// Heard adds a pushed message. If it reports a gap, the caller should fetch the messages after Until and pass them to Read.
func (f *Follower) Heard(line *wirepb.ChatLine) (lacks bool) {
	if f.Until == 0 && len(f.Lines) == 0 && line.Number > 0 {
		f.Until = line.Number - 1 // earlier messages are history, not a gap
	}
	f.add(line)
	f.grow()
	return line.Number > f.Until
}

// Read adds fetched messages. until is the number up to which the reply is complete.
func (f *Follower) Read(lines []*wirepb.ChatLine, until uint64) {
	for _, line := range lines {
		f.add(line)
	}
	f.Until = max(f.Until, until)
	f.grow()
}

func (f *Follower) add(line *wirepb.ChatLine) {
	same := func(l *wirepb.ChatLine) bool {
		return l.Player == line.Player && l.Key == line.Key && (l.Key != 0 || l.Number == line.Number)
	}
	if i := slices.IndexFunc(f.Lines, same); i >= 0 {
		if f.Lines[i].Number != 0 || line.Number == 0 {
			return
		}
		f.Lines = slices.Delete(f.Lines, i, i+1) // replace the unnumbered copy: the message was stored after all
	}
	at := len(f.Lines)
	if line.Number > 0 {
		if i := slices.IndexFunc(f.Lines, func(l *wirepb.ChatLine) bool { return cmp.Compare(l.Number, line.Number) > 0 }); i >= 0 {
			at = i
		}
	}
	f.Lines = slices.Insert(f.Lines, at, line)
	if len(f.Lines) > maxKept {
		f.Lines = slices.Delete(f.Lines, 0, len(f.Lines)-maxKept)
	}
}

// grow advances Until over consecutively numbered messages.
func (f *Follower) grow() {
	for _, l := range f.Lines {
		if l.Number == f.Until+1 {
			f.Until++
		}
	}
}
