package chaos

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"time"
)

// Random generates a plan of about the given length from a seed. Faults come one or two at a time, and each is healed after
// a few seconds. None of them disconnects a client.
func Random(seed uint64, lasts time.Duration, nodes, gateways int) (Plan, error) {
	if nodes < 3 || gateways < 1 {
		return Plan{}, fmt.Errorf("a random plan requires at least three nodes and one gateway, got %d and %d", nodes, gateways)
	}
	r := rand.New(rand.NewPCG(seed, 0))
	var text strings.Builder
	for at := 3; at == 3 || at < int(lasts.Seconds()); at += 3 + r.IntN(5) {
		ends := []string{"mend"}
		for _, victim := range r.Perm(nodes)[:1+r.IntN(4)/3] {
			begin, end := randomFault(r, victim, nodes, gateways)
			fmt.Fprintf(&text, "%ds %s\n", at, begin)
			if end != "" {
				ends = append(ends, end)
			}
		}
		at += 2 + r.IntN(6)
		for _, end := range ends {
			fmt.Fprintf(&text, "%ds %s\n", at, end)
		}
	}
	plan, err := Parse(text.String())
	plan.Name = fmt.Sprint("seed-", seed)
	return plan, err
}

// randomFault returns a fault step against a node, and the step that ends it; end is "" if "mend" does.
func randomFault(r *rand.Rand, victim, nodes, gateways int) (begin, end string) {
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	node := fmt.Sprint("node-", 1+victim)
	var others []string
	for i := 1; i < nodes; i++ {
		others = append(others, fmt.Sprint("node-", 1+(victim+i)%nodes))
	}
	peers := pick(pick(others...), strings.Join(others, ","), "*", fmt.Sprint("gateway-", 1+r.IntN(gateways)), "registry,database")
	line := pick("vanish", "reject", "reset", "loss=0.35", "loss=0.05 reorder=0.1 duplicate=0.1", "delay=75ms jitter=50ms", "rate=125000", "longest=600")
	switch r.IntN(8) {
	case 0:
		return "kill " + node, "start " + node
	case 1:
		return "stop " + node, "cont " + node
	case 2:
		return fmt.Sprintf("line %s %s %s", node, peers, line), ""
	case 3:
		return fmt.Sprintf("line %s %s %s", peers, node, line), ""
	}
	return fmt.Sprintf("between %s %s %s", node, peers, line), ""
}
