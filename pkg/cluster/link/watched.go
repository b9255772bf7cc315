package link

import (
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// ThinWatched calls wire.ThinWatched, which shrinks a long update for spectators.
func ThinWatched(m *wirepb.Watched, first []*wirepb.WatchedItem) *wirepb.Watched {
	return wire.ThinWatched(m, first)
}
