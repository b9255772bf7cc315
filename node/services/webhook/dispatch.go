package webhook

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	pollEvery     = 250 * time.Millisecond
	batch         = 256
	atOnce        = 16 // concurrent requests per lane
	deliverWithin = 15 * time.Second
	recordWithin  = 2 * time.Second

	// An event's backoff doubles from firstRetry to lastRetry, and a lane's pause up to longestPause.
	firstRetry, lastRetry = time.Second, time.Hour
	longestPause          = 30 * time.Second
)

// lane limits one kind of attempt. It pauses after every atOnce failures in a row, so the load on a dead receiver does
// not grow with the backlog.
type lane struct {
	running, failures int
	resume            time.Time
}

func (l *lane) paused() bool { return time.Now().Before(l.resume) }

// attempt is the outcome of one request.
type attempt struct {
	event   store.Webhook
	err     error
	wait    time.Duration // the receiver's Retry-After
	refused bool          // the receiver is up, so the failure may be this event's own
}

// dispatcher sends the events that are due, and never waits for one before it sends the next. First attempts and
// retries have separate lanes, so events that always fail or hang do not delay new ones. One goroutine owns it.
type dispatcher struct {
	*Sender
	first, retry lane
	inFlight     map[uint64]bool // by event number
	done         chan attempt
	unrecorded   []store.Webhook
	failing      bool // a failure was logged, and no delivery has followed
}

// dispatch delivers events until ctx ends.
func (s *Sender) dispatch(ctx context.Context) {
	d := &dispatcher{Sender: s, inFlight: make(map[uint64]bool), done: make(chan attempt, 2*atOnce)}
	for failures := 0; ctx.Err() == nil; {
		recording := len(d.unrecorded) > 0
		if err := d.poll(ctx); err != nil && ctx.Err() == nil { // an error of the database, not of the receiver
			d.warn(err)
			failures++
			retry.Sleep(ctx, laneBackoff.Jittered(failures))
		} else if recording {
			failures = 0
		}
	}
	for len(d.inFlight) > 0 {
		d.finish(ctx, <-d.done)
	}
	if err := d.record(ctx); err != nil {
		d.warn(err)
	}
}

func (d *dispatcher) warn(err error) {
	if !d.failing {
		d.cfg.Logger.Warn("webhook delivery failed; will retry", "error", err)
	}
	d.failing = true
}

func (d *dispatcher) laneOf(e store.Webhook) *lane {
	if e.Attempts == 0 {
		return &d.first
	}
	return &d.retry
}

// poll reads one batch and starts its events as their lanes allow, for at most pollEvery.
func (d *dispatcher) poll(ctx context.Context) (err error) {
	if err := d.record(ctx); err != nil { // first, or the outbox would list those events again
		return err
	}
	var events []store.Webhook
	if d.cfg.Leads() {
		if events, err = d.cfg.Outbox.DueWebhooks(ctx, time.Now(), batch); err != nil {
			return err
		}
	}
	full := len(events) == batch
	events = slices.DeleteFunc(events, func(e store.Webhook) bool { return d.inFlight[e.Number] || d.laneOf(e).paused() })
	more := full && len(events) > 0
	var players []game.PlayerID
	for _, e := range events {
		players = append(players, e.Result.Players...)
	}
	users, err := d.cfg.Subjects(ctx, players)
	if err != nil {
		return err
	}
	for next := time.After(pollEvery); ; {
		if events = d.start(ctx, events, users); more && len(events) == 0 {
			return nil
		}
		select {
		case a := <-d.done:
			d.finish(ctx, a)
		case <-next:
			return nil
		case <-ctx.Done():
			return nil
		}
	}
}

// start sends the events whose lanes have room, and returns the others.
func (d *dispatcher) start(ctx context.Context, events []store.Webhook, users subjects) []store.Webhook {
	waiting := events[:0]
	for _, e := range events {
		if l := d.laneOf(e); l.running < atOnce && !l.paused() {
			l.running++
			d.inFlight[e.Number] = true
			go func() { d.done <- d.deliver(ctx, e, users) }()
		} else {
			waiting = append(waiting, e)
		}
	}
	return waiting
}

func (d *dispatcher) finish(ctx context.Context, a attempt) {
	e, l := a.event, d.laneOf(a.event)
	l.running--
	delete(d.inFlight, e.Number)
	switch {
	case a.err == nil:
		if d.failing {
			d.cfg.Logger.Info("webhook delivery recovered")
		}
		d.delivered.Add(1)
		e.Failure, d.failing = "", false
		d.first, d.retry = lane{running: d.first.running}, lane{running: d.retry.running}
	case ctx.Err() != nil: // the node is stopping, which is not the event's failure
		return
	default:
		d.failed.Add(1)
		d.warn(fmt.Errorf("%s: %w", e.ID, a.err))
		e.Failure, e.Due = a.err.Error(), time.Now().Add(max(a.wait, eventBackoff.Jittered(int(e.Attempts)+1)))
		if a.refused && l == &d.first {
			l.failures = 0
		} else if l.failures++; l.failures%atOnce == 0 {
			l.resume = time.Now().Add(laneBackoff.Jittered(l.failures / atOnce))
		}
	}
	d.unrecorded = append(d.unrecorded, e)
}

// record stores the finished attempts, also during shutdown, so that the next leader does not repeat a delivery.
func (d *dispatcher) record(ctx context.Context) error {
	if len(d.unrecorded) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), recordWithin)
	defer cancel()
	attempts := d.unrecorded
	d.unrecorded = nil // after a failure, the events are sent again
	return d.cfg.Outbox.RecordWebhooks(ctx, time.Now(), attempts)
}

var eventBackoff, laneBackoff = retry.Backoff{Min: firstRetry, Max: lastRetry}, retry.Backoff{Min: firstRetry, Max: longestPause}

// outages are the statuses of a receiver that is down or overloaded.
var outages = []int{http.StatusTooManyRequests, http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout}

// deliver makes one attempt. If the receiver finds a round's event too large, it gets the event again without the view.
func (s *Sender) deliver(ctx context.Context, e store.Webhook, users subjects) attempt {
	whole, err := s.withView(ctx, e)
	if err != nil {
		return attempt{event: e, err: err}
	}
	a := s.post(ctx, e, messageOf(whole, users))
	if !errors.Is(a.err, errTooLarge) || len(whole.View) == 0 {
		return a
	}
	s.cfg.Logger.Warn("the webhook receiver refuses an event as too large; sending it without its view", "event", e.ID, "bytes", len(whole.View))
	whole.View = nil
	return s.post(ctx, e, messageOf(whole, users))
}

// withView loads an event's final view. The outbox lists events without it, because a batch of views would take too much memory.
func (s *Sender) withView(ctx context.Context, e store.Webhook) (store.Webhook, error) {
	if e.Result.ViewFormat == "" {
		return e, nil
	}
	ctx, cancel := context.WithTimeout(ctx, deliverWithin)
	defer cancel()
	return s.cfg.Outbox.RoundEvent(ctx, e.Table)
}

var errTooLarge = errors.New("HTTP 413")

// post makes one request.
func (s *Sender) post(ctx context.Context, e store.Webhook, m Message) attempt {
	ctx, cancel := context.WithTimeout(ctx, deliverWithin)
	defer cancel()
	resp, err := s.cfg.Endpoint.Post(ctx, e.ID, m)
	if err != nil {
		return attempt{event: e, err: err}
	}
	defer resp.Body.Close()
	io.CopyN(io.Discard, resp.Body, 4<<10) // so that the connection can be reused
	if resp.StatusCode/100 == 2 {
		return attempt{event: e}
	}
	var wait time.Duration
	after := resp.Header.Get("Retry-After")
	if seconds, err := strconv.ParseUint(after, 10, 31); err == nil {
		wait = time.Duration(seconds) * time.Second
	} else if at, err := http.ParseTime(after); err == nil {
		wait = time.Until(at)
	}
	err = fmt.Errorf("HTTP %d", resp.StatusCode)
	if resp.StatusCode == http.StatusRequestEntityTooLarge {
		err = errTooLarge
	}
	return attempt{e, err, min(wait, lastRetry), !slices.Contains(outages, resp.StatusCode)}
}
