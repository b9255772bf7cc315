package main

import (
	"reflect"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/process"
)

// A flag that this program offers for its nodes must reach them.
func TestNodesGetTheirFlags(t *testing.T) {
	var node host.Config
	flags := pflag.NewFlagSet("nodes", pflag.ContinueOnError)
	node.AddTableFlags(flags)
	usual := node
	values := map[string]string{"sync": "nosync", "bot-strength": "weak", "bot-pace": "none", "holds": "short", "queues": "/queues.json", "hidden-words": "/words", "backend-secret-file": "/secret", "time-zone": "Asia/Shanghai", "keep": "chat=7"}
	flags.VisitAll(func(f *pflag.Flag) {
		value, special := values[f.Name]
		switch {
		case special:
		case f.Value.Type() == "bool":
			value = "true"
		case f.Value.Type() == "duration":
			value = "77s"
		default:
			value = "7"
		}
		if err := flags.Set(f.Name, value); err != nil {
			t.Errorf("--%s %s: %v", f.Name, value, err)
		}
	})
	var cfg cluster.Config
	if err := copyNodeFlags(&cfg, node); err != nil {
		t.Fatal(err)
	}
	was, is, got := reflect.ValueOf(usual), reflect.ValueOf(node), reflect.ValueOf(cfg)
	changed := 0
	for _, f := range reflect.VisibleFields(was.Type()) {
		if !f.IsExported() || reflect.DeepEqual(was.FieldByIndex(f.Index).Interface(), is.FieldByIndex(f.Index).Interface()) {
			continue
		}
		changed++
		if there := got.FieldByName(f.Name); !there.IsValid() || !reflect.DeepEqual(there.Interface(), is.FieldByIndex(f.Index).Interface()) {
			t.Errorf("%s does not reach the nodes", f.Name)
		}
	}
	if changed < 15 {
		t.Errorf("only %d settings were changed", changed)
	}
}

func TestStoppedGatewayIsAWarning(t *testing.T) {
	s := cluster.State{Processes: []cluster.Process{{Name: "a", Role: "gateway", PID: 1}, {Name: "b", Role: "gateway"}, {Name: "c", Role: "node"}}}
	s.Processes = append(s.Processes, cluster.Process{Name: "d", Role: "gateway", Stopped: true})
	if got := strings.Join(stoppedGateways(s), ", "); got != "b is down, d is stopped" {
		t.Errorf("%q", got)
	}
}

func TestStartSaysWhatItWaitsFor(t *testing.T) {
	s := cluster.State{Processes: []cluster.Process{
		{Name: "a", Role: "node", PID: 1, Ending: true}, {Name: "b", Role: "gateway", PID: 2, Ending: true}, {Name: "c", Role: "node"},
	}}
	for name, want := range map[string]int{"a": 1, "b": 1, "c": 0, cluster.Everything: 2} {
		got := awaitedExits(s, name)
		if strings.Count(got, "waiting for") != want || strings.Contains(got, "spare") != (name == "a" || name == cluster.Everything) {
			t.Errorf("start %s: %q", name, got)
		}
	}
}

func TestVerdictIsHealthyOnlyWithoutWarnings(t *testing.T) {
	alarm := []string{"ALARM shard 1 on node-1: 1 tables differed from the leader's"}
	for want, got := range map[string]string{
		"healthy:": verdict("", false, nil), "needs attention:": verdict("", false, alarm),
		"degraded:": verdict("", true, alarm), "node-2 is down": verdict("node-2 is down", true, alarm),
	} {
		if !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestBothStateFlags(t *testing.T) {
	usual, _ := cluster.StateFile()
	for line, want := range map[string][2]string{
		"--state s.json admin webhooks":                           {"s.json", "pending"},
		"admin webhooks --state dropped":                          {usual, "dropped"},
		"admin webhooks --state droped":                           {usual, "droped"},
		"--state /run/s admin webhooks --state delivered":         {"/run/s", "delivered"},
		"admin webhooks redeliver --state dropped --state=s.json": {"s.json", "dropped"},
		"--state s.json admin webhooks redeliver --last 1h":       {"s.json", ""},
	} {
		root := command(new(process.Process))
		cmd, args, err := root.Find(strings.Fields(line))
		if err == nil {
			err = cmd.ParseFlags(args)
		}
		if got := [2]string{root.Flag("state").Value.String(), cmd.Flag("state").Value.String()}; err != nil || got != want {
			t.Errorf("%s: %q, %v; want %q", line, got, err, want)
		}
	}
}
