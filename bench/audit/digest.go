package audit

import (
	"crypto/sha256"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// maxKept is the largest game payload that a stream keeps whole. The audit only compares larger ones, so a digest is enough.
// Mahjong's payloads, which it searches for hidden tiles, are all smaller.
const maxKept = 4 << 10

func digest(payload []byte) []byte {
	if len(payload) <= maxKept {
		return payload
	}
	sum := sha256.Sum256(payload)
	return sum[:]
}

// compactEvent replaces a large game payload in a TableEvent with its digest.
func compactEvent(payload []byte) []byte {
	return compact(payload, func(m *wirepb.TableEvent) {
		switch b := m.Body.(type) {
		case *wirepb.TableEvent_Game:
			b.Game = digest(b.Game)
		case *wirepb.TableEvent_Prompt:
			b.Prompt.Game = digest(b.Prompt.Game)
		case *wirepb.TableEvent_HandEnded:
			b.HandEnded.Game = digest(b.HandEnded.Game)
		case *wirepb.TableEvent_RoundEnded:
			b.RoundEnded.View = digest(b.RoundEnded.View)
		}
	})
}

// compactView replaces the large game payloads in a TableView with their digests.
func compactView(payload []byte) []byte {
	return compact(payload, func(m *wirepb.TableView) {
		m.Game, m.FinalView = digest(m.Game), digest(m.FinalView)
		if p := m.GetPrompt().GetPrompt(); p != nil {
			p.Game = digest(p.Game)
		}
	})
}

// compact decodes a message, applies shorten, and encodes it again. It returns a small or malformed message unchanged.
func compact[M proto.Message](payload []byte, shorten func(M)) []byte {
	if len(payload) <= maxKept {
		return payload
	}
	var none M
	m := none.ProtoReflect().Type().New().Interface().(M)
	if proto.Unmarshal(payload, m) != nil {
		return payload
	}
	shorten(m)
	short, err := proto.Marshal(m)
	if err != nil {
		return payload
	}
	return short
}
