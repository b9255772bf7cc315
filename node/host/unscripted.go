//go:build !scripted

package host

import (
	"time"

	"teahouse/pkg/mahjong/tablegame"
)

func mahjongConfig() (tablegame.Config, error) { return tablegame.Config{}, nil }

func patience() time.Duration { return 0 }

func roomAbsence() time.Duration { return 0 }
