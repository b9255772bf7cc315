package retention

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"teahouse/pkg/store"
)

// Days is the retention in days for each kind of data, by its name in package game; 0 = forever.
type Days map[string]int

// Settings are a node's settings by which the cluster's data is deleted or dropped.
type Settings struct {
	Keep           Days // an absent kind has its default
	WebhookBacklog int  // 0 = the default
	Webhooks       bool // the node has a receiver for them
}

// Limits are what the leader deletes by.
type Limits struct {
	Days           Days // an absent kind is kept forever
	WebhookBacklog int
	// Awaited lists the members that have not recorded their settings, as those of release 0.9.0 never do. Any of them may keep more
	// than the others, so nothing is limited meanwhile.
	Awaited []string
}

// The limits besides the kinds of data.
const (
	backlog  = "webhook-backlog"
	webhooks = "webhook-url" // 1 = events are stored for a receiver
)

const (
	defaultBacklog = 1_000_000
	// MaxBacklog bounds Settings.WebhookBacklog.
	MaxBacklog = 100_000_000

	forever = math.MaxInt64
)

// limits has a number for each limit; the higher one keeps more. In a node's limits, a negative number is a default that the operator
// has not stated.
type limits map[string]int64

// Defaults returns the limits of a cluster without settings.
func Defaults() Limits { return highest(Settings{}.limits()).inForce() }

func (s Settings) limits() limits {
	own := limits{backlog: -defaultBacklog, webhooks: 0} // omitting the URL is the only way to turn webhooks off, so it counts as stated
	if s.WebhookBacklog > 0 {
		own[backlog] = int64(s.WebhookBacklog)
	}
	if s.Webhooks {
		own[webhooks] = 1
	}
	for _, one := range kinds() {
		days, stated := s.Keep[one.what]
		switch {
		case one.usual == 0:
		case !stated:
			own[one.what] = -int64(one.usual)
		case days == 0:
			own[one.what] = forever
		default:
			own[one.what] = int64(days)
		}
	}
	return own
}

// highest returns the highest value of each limit, whether stated or not.
func highest(all ...limits) limits {
	top := make(limits)
	for _, one := range all {
		for name, value := range one {
			top[name] = max(top[name], value, -value)
		}
	}
	return top
}

// decide returns the cluster's limits, given those so far and every member's. Each is the highest of any member, and it falls only
// if all members state it. So an omission can lengthen a retention to its default, but never shortens one.
func decide(cluster limits, members []limits) limits {
	decided := highest(members...)
	for name, value := range cluster {
		omits := func(member limits) bool {
			own, has := member[name]
			return !has || own < 0
		}
		if slices.ContainsFunc(members, omits) {
			decided[name] = max(decided[name], value)
		}
	}
	return decided
}

func (l limits) inForce() Limits {
	days := make(Days)
	for _, one := range kinds() {
		if one.usual != 0 && l[one.what] != forever {
			days[one.what] = int(l[one.what])
		}
	}
	if days[store.OldDays] != 0 { // the two may come from different nodes; see CheckKeep
		days[store.OldDays] = max(days[store.OldDays], days[store.OldGuests])
	}
	return Limits{Days: days, WebhookBacklog: int(l[backlog])}
}

// flag writes a limit as the operator would.
func flag(name string, value int64) string {
	switch {
	case name == webhooks && value == 0:
		return "no --" + name
	case name == webhooks:
		return "--" + name
	case name == backlog:
		return fmt.Sprintf("--%s %d", name, value)
	case value == forever:
		value = 0
	}
	return fmt.Sprintf("--keep %s=%d", name, value)
}

// maxDays keeps a cutoff within the range of times.
const maxDays = 1_000_000

// CheckKeep validates Settings.Keep.
func CheckKeep(keep map[string]int) error {
	left := maps.Clone(keep)
	var known []string
	for _, one := range kinds() {
		days, stated := keep[one.what]
		inRange := days == 0 || one.least <= days && days <= maxDays
		if stated && (one.usual == 0 || !inRange) {
			return fmt.Errorf("retention: %s for %d days: want %s", one.what, days, one.wants())
		}
		delete(left, one.what)
		if one.usual != 0 {
			known = append(known, one.what)
		}
	}
	if len(left) > 0 {
		return fmt.Errorf("retention: unknown data kind %q: want one of %s", slices.Sorted(maps.Keys(left))[0], strings.Join(known, ", "))
	}
	own := highest(Settings{Keep: keep}.limits())
	if own[store.OldDays] < own[store.OldGuests] && own[store.OldGuests] != forever {
		return fmt.Errorf("retention: %s must be kept at least as long as %s, because they record who played", store.OldDays, store.OldGuests)
	}
	return nil
}

func (k kind) wants() string {
	if k.usual == 0 {
		return "no value: it is deleted when it expires"
	}
	return fmt.Sprintf("%d or more, up to %d, or 0 to keep it forever", k.least, maxDays)
}
