package samedb

import (
	"time"

	"teahouse/pkg/link/linkpb"
)

// lagsFor is how long a beacon that is not current may stand still. It bridges one round, such as that of a failover.
const lagsFor = roundEvery * 3 / 2

// sighting is what this node's database has shown of a peer's beacon. The zero value has shown nothing.
type sighting struct {
	held int64     // its value in this database
	rose time.Time // when that was last current or had risen
	at   time.Time // when it was read
	seen bool      // the database gets the peer's writes
}

// next takes in a read. A database that lags still gets new values, however late; a copy gets none.
func (s sighting) next(sent *linkpb.Beacon, held int64, now time.Time) sighting {
	risen := !s.at.IsZero() && held > s.held
	if held >= sent.Value || risen {
		s.rose = now
	}
	s.held, s.at = held, now
	s.seen = held >= sent.First && now.Sub(s.rose) < lagsFor
	return s
}
