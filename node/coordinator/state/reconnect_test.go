package state

import (
	"slices"
	"testing"

	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

func TestOnlyADeliberateLoginSupersedes(t *testing.T) {
	// session and token are indexes of earlier steps, where 0 is the guest's first login. Session -1 sends no epoch.
	type step struct {
		device, attempt uint64
		session, token  int
	}
	password := step{}
	opened := func(device uint64) step { return step{device, 1, -1, 0} }
	var reloads []step
	for device := range uint64(2 * maxDisplaced) {
		reloads = append(reloads, opened(100+device))
	}
	for name, c := range map[string]struct {
		before  []step
		last    step
		refused bool
	}{
		"reconnect":                      {nil, step{1, 2, 0, 0}, false},
		"reconnect after a lost reply":   {[]step{{1, 2, 0, 0}}, step{1, 3, 0, 0}, false},
		"sleeper after a password login": {[]step{password}, step{1, 2, 0, 0}, true},
		"sleeper after another tab":      {[]step{opened(1), opened(2)}, step{1, 2, 1, 0}, true},
		"sleeper after many reloads":     {slices.Concat([]step{opened(1)}, reloads), step{1, 2, 1, 0}, true},
		"sleeper without an epoch":       {[]step{opened(1), password, opened(2)}, step{1, 2, -1, 0}, true},
		"its own new login":              {[]step{opened(1), opened(2), password}, step{1, 3, -1, 3}, false},
		"first login, third attempt":     {[]step{opened(1)}, step{2, 3, -1, 0}, false},
		"no device":                      {[]step{opened(1)}, step{0, 2, 0, 0}, false},
	} {
		for _, level := range []uint32{versions.LevelOpen, versions.LevelBudgets} {
			w := newWorldAt(t, level, nil)
			logins := []Result{w.one(guest("Li"))}
			for _, s := range append(c.before, c.last) {
				command := resume(logins[0].Player)
				if r := command.GetResume(); s == password {
					r.Name = "Li"
				} else if r.Device, r.Attempt, r.Family = s.device, s.attempt, logins[s.token].Epoch; s.session >= 0 {
					r.Epoch = logins[s.session].Epoch
				}
				logins = append(logins, w.one(command))
				var err error
				if w.State, err = Restore(w.bytes()); err != nil {
					t.Fatal(err)
				}
			}
			want, holder, most := wirepb.Code_OK, logins[len(logins)-1], 0
			if level == versions.LevelBudgets {
				if most = maxDisplaced; c.refused {
					want, holder = wirepb.Code_SUPERSEDED, logins[len(logins)-2]
				}
			}
			if got, held := logins[len(logins)-1].Code, w.one(binding(holder)).Code; got != want || held != wirepb.Code_OK {
				t.Errorf("%s at level %d: %v, want %v; the rightful session gets %v", name, level, got, want, held)
			}
			if n := len(w.stored(logins[0].Player).Displaced); n > most {
				t.Errorf("%s at level %d: %d displaced devices are stored", name, level, n)
			}
		}
	}
}
