package load

import (
	"log/slog"
	"math"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/pkg/cluster/link/linkpb"
)

// movesPerSecond limits how many clients are asked to move. Each move costs a handshake and an entry in the coordinator's log.
const movesPerSecond = 500

// Clients moves a gateway's clients to other gateways. *session.Hub implements it.
type Clients interface {
	Shed(more, room int, grace time.Duration)
	StopShedding()
}

// Others is what a gateway knows about the other gateways. *fleet.View implements it.
type Others interface {
	Room() int
	Logins() (byGateway map[string]uint64, known bool)
}

// Drain moves the clients of a drained gateway to the others. Unless it is forced, it is suspended when no other gateway has room,
// until they have room for all its clients, and when the clients that it refuses are stranded. Set the exported fields before the first call.
type Drain struct {
	Order   func() *linkpb.DrainedGateway // returns the operator's drain order for this gateway from the member list, or nil
	Clients Clients
	Others  Others
	State   *availability.Tracker
	Delay   time.Duration // wait before the first client moves, so that load balancers notice the drain
	Grace   time.Duration // time for each client to reconnect elsewhere by itself
	Logger  *slog.Logger

	// owned by the caller of Advise
	refusals refusals
	hadRoom  bool      // the other gateways had room at the previous call of Advise
	since    time.Time // when the drain took effect; zero = it is not in effect
	moved    time.Time // when Clients.Shed was last called
}

// InEffect reports whether the gateway must refuse new clients. It may be called from any goroutine.
func (d *Drain) InEffect() bool {
	order := d.Order()
	if order == nil {
		return false
	}
	return order.Forced || !d.State.Load().Has(availability.Suspended)
}

// Advise takes the drain one step further with the leader's answer to a load report and this gateway's number of clients.
func (d *Drain) Advise(advice *linkpb.LoadReply, clients int) {
	room, forced := d.Others.Room(), d.Order().GetForced()
	if forced {
		room = math.MaxInt32
	}
	needed := 1
	if d.State.Load().Has(availability.Suspended) {
		needed = max(1, clients) // with less room, the drain would fill the other gateways and be suspended again
	}
	hasRoom := room >= needed || !advice.Drained
	noRoom := !hasRoom && !d.hadRoom // wait for two answers without room, so that one late load report does not cause flapping
	d.hadRoom = hasRoom
	logins, known := d.Others.Logins()
	nowhereToGo := noRoom && room == 0 // that explains the refusals, so they say nothing about a gateway that returns
	stranded := d.refusals.observe(time.Now(), d.State.Refused.Load(), logins, known && advice.Drained && !forced && !nowhereToGo)
	d.State.Set(availability.Stranded, stranded)
	switch changed := d.State.Set(availability.Suspended, noRoom || stranded); {
	case changed && stranded:
		d.Logger.Warn("drain suspended: the clients that this gateway refuses arrive at no other one, so it takes clients again; check the load balancer, and the other gateways' network")
	case changed && noRoom:
		d.Logger.Warn("drain suspended: no other gateway has room, so this one takes clients again")
	}
	if !d.InEffect() {
		d.stop()
		return
	}
	now := time.Now()
	if d.since.IsZero() {
		d.since = now
		d.Logger.Info("drained: refusing new clients and moving the others")
	}
	if room == 0 || d.refusals.pending() || now.Sub(d.since) < d.Delay {
		return
	}
	d.Clients.Shed(due(now.Sub(d.moved), advice), room, d.Grace)
	d.moved = now
}

// due returns how many clients may be asked to move, this long after the previous ones. It may be negative.
func due(elapsed time.Duration, advice *linkpb.LoadReply) int {
	return int(movesPerSecond*min(elapsed, reportEvery).Seconds()) - int(advice.Waiting)
}

func (d *Drain) stop() {
	if d.since.IsZero() {
		return
	}
	d.since = time.Time{}
	d.Clients.StopShedding()
	if d.Order() == nil {
		d.Logger.Info("back in service")
	}
}
