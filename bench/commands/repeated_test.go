package commands

import (
	"strings"
	"testing"

	"teahouse/pkg/process"
)

func TestRepeatedFlagIsNotDroppedSilently(t *testing.T) {
	commands := 0
	for _, cmd := range Root(new(process.Process)).Commands() {
		if cmd.Flags().Lookup("addr") == nil {
			continue
		}
		commands++
		var warning strings.Builder
		cmd.SetErr(&warning)
		err := cmd.ParseFlags([]string{"--addr", "a:1", "--addr", "b:2,c:3"})
		if got, _ := cmd.Flags().GetString("addr"); err != nil || got != "b:2,c:3" || !strings.Contains(warning.String(), "with commas") {
			t.Errorf("%s takes --addr %s, and prints %q: %v", cmd.Name(), got, &warning, err)
		}
	}
	if commands < 6 {
		t.Errorf("only %d commands have --addr", commands)
	}
	for flags, warns := range map[string]bool{"--queue a --queue b": true, "--from 127.0.0.2 --from 127.0.0.3": true, "--addr a:1 --addr=": true, "--addr= --addr a:1": true, "--queue a --queue a": false, "--queue a --mode b": false} {
		out, _ := runBench(append([]string{"swarm", "--help"}, strings.Fields(flags)...)...)
		if strings.Contains(out, "only the last value") != warns {
			t.Errorf("%s: want a warning: %v, got %.100q", flags, warns, out)
		}
	}
}
