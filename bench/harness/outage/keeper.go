package outage

import (
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Cause is the reason an outage began.
type Cause uint8

// The causes.
const (
	None       Cause = iota
	Unanswered       // something was sent and not answered
	Connection       // the connection was lost
	Unheard          // other seats received an event that the player had not
)

// String is the cause in words.
func (c Cause) String() string {
	return [...]string{"none", "unanswered send", "lost connection", "event that others had"}[c]
}

// Span is an outage. To is its end, or the current time if it is ongoing.
type Span struct {
	From, To time.Time
	Cause    Cause
}

// Length returns the duration of the outage.
func (s Span) Length() time.Duration { return s.To.Sub(s.From) }

const (
	// remembered is the minimum length of the outages that are kept for Keeper.Out.
	remembered = 100 * time.Millisecond
	// maxSpans limits the kept outages; the oldest are dropped.
	maxSpans = 256
	// maxPings limits the tracked unanswered heartbeats; newer ones are ignored.
	maxPings = 64
	// sendAgain is the window after a reconnect or the last reply in which a call counts as the retry of an
	// in-doubt call of the same kind. A later one counts as a new call.
	sendAgain = 2 * time.Second
)

// Keeper tracks the outages of one player. The zero value is ready to use.
//
// It reads no clock: callers pass the time, which must be monotonic.
type Keeper struct {
	floor   time.Time     // time of the last Forget; outages count only from then
	calls   []call        // unanswered calls on the current connection; id 0 is the login
	pings   []time.Time   // send times of unanswered heartbeats, oldest first
	down    time.Time     // start of the current disconnection; zero = connected
	cause   Cause         // cause of the outage that began at down
	back    time.Time     // start of the disconnection that the last login ended; cleared by the next definite reply
	table   uint64        // the table that a login reply or an attach has named last
	doubt   map[kind]call // calls that may be retried, with their first send time
	said    time.Time     // time of the last reply or login on the current connection
	longest Span          // the longest outage since Lap
	ever    Span          // the longest outage since Forget
	recent  Span          // the longest outage that has ended since the last call of Recent
	spans   []Span
}

// kind identifies a call for matching it with its retry.
type kind struct {
	method string
	table  uint64
}

type call struct {
	kind
	id    uint64
	since time.Time
	cause Cause
}

const attach = "table.attach"

func login(method string) bool { return strings.HasPrefix(method, "auth.") }

// Sent records a message that the player sends.
func (k *Keeper) Sent(e *wirepb.Envelope, now time.Time) {
	switch b := e.Body.(type) {
	case *wirepb.Envelope_Hello:
		k.pings = nil // pings on the previous connection will never be answered
		k.endFailedMigration(now)
	case *wirepb.Envelope_Ping:
		if len(k.pings) < maxPings {
			k.pings = append(k.pings, now)
		}
	case *wirepb.Envelope_Call:
		k.call(b.Call, now)
	}
}

func (k *Keeper) call(c *wirepb.Call, now time.Time) {
	sent := call{kind: kind{c.Method, c.Table}, since: now, cause: Unanswered}
	if login(c.Method) {
		if before, again := k.take(0); again {
			sent.since = before.since // the previous attempt did not succeed
		}
		k.calls = append(k.calls, sent)
		return
	}
	if !k.down.IsZero() { // the call was written to the lost connection, and will not be answered
		k.inDoubt(sent)
		return
	}
	k.endFailedMigration(now)
	first, again := k.doubt[sent.kind]
	delete(k.doubt, sent.kind)
	resumes := c.Method == attach && c.Table == k.table && !k.back.IsZero()
	if c.Method == attach {
		k.table = c.Table
	}
	switch fresh := now.Sub(k.said) <= sendAgain; {
	case again && fresh:
		sent.since, sent.cause = first.since, first.cause
	case resumes && fresh:
		// A seated player cannot act until the attach is answered, so count from the disconnection.
		sent.since, sent.cause = k.back, k.cause
	}
	sent.id = c.Id
	k.calls = append(k.calls, sent)
}

// endFailedMigration ends the outage of a resume on a second connection, during which the client holds its calls back. The client
// has given that attempt up, and keeps its first connection.
func (k *Keeper) endFailedMigration(now time.Time) {
	loggedIn := !k.said.IsZero() && k.down.IsZero()
	if !loggedIn {
		return
	}
	if resume, pending := k.take(0); pending {
		k.add(Span{resume.since, now, resume.cause})
	}
}

// take removes an unanswered call.
func (k *Keeper) take(id uint64) (c call, ok bool) {
	i := slices.IndexFunc(k.calls, func(c call) bool { return c.id == id })
	if i < 0 {
		return c, false
	}
	c = k.calls[i]
	k.calls = slices.Delete(k.calls, i, i+1)
	return c, true
}

// inDoubt records a call that may be retried. It keeps the oldest of each kind.
func (k *Keeper) inDoubt(c call) {
	if k.doubt == nil {
		k.doubt = make(map[kind]call)
	}
	if first, in := k.doubt[c.kind]; !in || c.since.Before(first.since) {
		k.doubt[c.kind] = c
	}
}

// Received records a message that the player receives.
func (k *Keeper) Received(e *wirepb.Envelope, now time.Time) {
	switch b := e.Body.(type) {
	case *wirepb.Envelope_Pong:
		if len(k.pings) > 0 {
			k.add(Span{k.pings[0], now, Unanswered})
			k.pings = slices.Delete(k.pings, 0, 1)
		}
	case *wirepb.Envelope_Reply:
		k.reply(b.Reply, now)
	}
}

func (k *Keeper) reply(r *wirepb.Reply, now time.Time) {
	c, known := k.take(r.Id)
	switch {
	case !known:
		return
	case login(c.method):
		if r.Code == wirepb.Code_OK {
			k.loggedIn(c, r, now)
		} else {
			k.calls = append(k.calls, c)
		}
		return
	}
	k.said = now
	k.add(Span{c.since, now, c.cause})
	if wire.Definite(r.Code) {
		k.back = time.Time{}
	} else {
		k.inDoubt(c)
	}
}

func (k *Keeper) loggedIn(c call, r *wirepb.Reply, now time.Time) {
	reply := &wirepb.LoginReply{}
	if proto.Unmarshal(r.Payload, reply) == nil && reply.Table != 0 {
		k.table = reply.Table
	}
	k.said = now
	if k.down.IsZero() {
		k.add(Span{c.since, now, c.cause})
		return
	}
	k.add(Span{k.down, now, k.cause})
	k.back, k.down = k.down, time.Time{}
}

// Lost records that a logged-in player's connection is lost.
func (k *Keeper) Lost(now time.Time) {
	first := Span{now, now, Connection}
	if since, ok := k.waiting(); ok && since.From.Before(now) {
		first = since
	}
	for _, c := range k.calls {
		k.inDoubt(c)
	}
	if k.down.IsZero() {
		k.down, k.cause = first.From, first.Cause
	}
	k.calls, k.pings, k.back = nil, nil, time.Time{}
}

// Left records that the player has closed the connection on purpose, and so waits for nothing.
func (k *Keeper) Left() {
	k.calls, k.pings, k.doubt = nil, nil, nil
	k.down, k.back, k.said = time.Time{}, time.Time{}, time.Time{}
}

// Late records that the player has only now received an event that another seat received at since.
func (k *Keeper) Late(since, now time.Time) { k.add(Span{since, now, Unheard}) }

// waiting returns the oldest unanswered call or heartbeat.
func (k *Keeper) waiting() (s Span, ok bool) {
	if len(k.pings) > 0 {
		s, ok = Span{From: k.pings[0], Cause: Unanswered}, true
	}
	for _, c := range k.calls {
		if !ok || c.since.Before(s.From) {
			s, ok = Span{From: c.since, Cause: c.cause}, true
		}
	}
	return s, ok
}

// Open returns the ongoing outage, or false if the player is connected and awaits no reply.
func (k *Keeper) Open(now time.Time) (Span, bool) {
	s, ok := k.waiting()
	if !k.down.IsZero() && (!ok || !s.From.Before(k.down)) {
		s, ok = Span{From: k.down, Cause: k.cause}, true
	}
	s.To = now
	return k.Clip(s), ok
}

// Longest returns the longest outage since Lap, including an ongoing one.
func (k *Keeper) Longest(now time.Time) Span {
	if open, ok := k.Open(now); ok && open.Length() > k.longest.Length() {
		return open
	}
	return k.longest
}

// Recent returns the longest outage that has ended since the previous call or is ongoing.
func (k *Keeper) Recent(now time.Time) Span {
	s := k.recent
	k.recent = Span{}
	if open, ok := k.Open(now); ok && open.Length() > s.Length() {
		return open
	}
	return s
}

// Forget resets Longest, Ever and Recent. An ongoing outage counts only from now.
func (k *Keeper) Forget(now time.Time) {
	k.floor, k.longest, k.ever, k.recent = now, Span{}, Span{}, Span{}
}

// Lap resets Longest, but not Ever. An ongoing outage counts in full.
func (k *Keeper) Lap() { k.longest = Span{} }

// Ever returns the longest outage since Forget. Unlike Longest, it is not reset by Lap.
func (k *Keeper) Ever(now time.Time) Span {
	if s := k.Longest(now); s.Length() > k.ever.Length() {
		return s
	}
	return k.ever
}

// Out returns how much of the time between from and to lay in outages. It considers the ongoing one and the last 256
// of at least 100 ms.
func (k *Keeper) Out(from, to time.Time) (d time.Duration) {
	spans := slices.Clone(k.spans)
	if open, ok := k.Open(to); ok {
		spans = append(spans, open)
	}
	slices.SortFunc(spans, func(a, b Span) int { return a.From.Compare(b.From) })
	for _, s := range spans {
		if s.From.Before(from) {
			s.From = from
		}
		if s.To.After(to) {
			s.To = to
		}
		if s.To.After(s.From) {
			d += s.Length()
			from = s.To
		}
	}
	return d
}

func (k *Keeper) add(s Span) {
	if s = k.Clip(s); s.Length() > k.longest.Length() {
		k.longest = s
	}
	if s.Length() > k.ever.Length() {
		k.ever = s
	}
	if s.Length() > k.recent.Length() {
		k.recent = s
	}
	if s.Length() < remembered {
		return
	}
	if len(k.spans) == maxSpans {
		k.spans = append(k.spans[:0], k.spans[1:]...)
	}
	k.spans = append(k.spans, s)
}

// Clip removes the part of an outage that precedes the last Forget.
func (k *Keeper) Clip(s Span) Span {
	if s.From.Before(k.floor) {
		s.From = k.floor
	}
	if s.To.Before(s.From) {
		s.To = s.From
	}
	return s
}
