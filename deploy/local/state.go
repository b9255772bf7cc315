package main

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// shareStateFlag lets the commands below cmd that have their own --state, which hides the global one, take the state file too.
func shareStateFlag(cmd *cobra.Command, file *string) {
	for _, sub := range cmd.Commands() {
		if f := sub.Flags().Lookup("state"); f != nil {
			f.Value = eitherState{f.Value, file}
			f.Usage += "; or the cluster's state file; repeat the flag to give both"
		}
		shareStateFlag(sub, file)
	}
}

// eitherState is a --state flag that takes either a state of webhook events or the path of the cluster's state file.
type eitherState struct {
	pflag.Value
	file *string
}

func (s eitherState) Set(text string) error {
	_, err := os.Stat(text)
	if isPath := err == nil || strings.ContainsAny(text, "./"); !isPath || slices.Contains([]string{"pending", "delivered", "dropped"}, text) {
		return s.Value.Set(text)
	}
	*s.file = text
	return nil
}
