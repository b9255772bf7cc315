//go:build scripted

package main

import (
	"github.com/spf13/pflag"

	"teahouse/node/host"
)

func addScriptFlag(flags *pflag.FlagSet) {
	flags.Func("script", "scenario `FILE`, as in pkg/mahjong/testdata/scenarios: every hand uses its rules and wall, with ten minutes per prompt", host.Script)
}
