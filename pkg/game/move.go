package game

import (
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/wire/wirepb"
)

// CompactMove returns a move of a JSON game as the rules get it and the hand's record keeps it, or refuses it as malformed.
func CompactMove(move []byte) ([]byte, error) {
	compact, err := utf8json.Compact(move)
	switch {
	case err != nil:
		return nil, Errorf(wirepb.Code_MOVE_MALFORMED, "the move %v", err)
	case string(compact) == "null":
		return nil, Errorf(wirepb.Code_MOVE_MALFORMED, "a move is one JSON value other than null")
	}
	return compact, nil
}
