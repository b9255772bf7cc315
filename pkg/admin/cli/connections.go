package cli

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"teahouse/pkg/admin/operator"
)

// connectionsText is the part of "why" that comes from the gateways.
func connectionsText(c *operator.Connections) string {
	var text strings.Builder
	table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	if len(c.Recent) > 0 {
		fmt.Fprintln(table, "\nCLOSED\tGATEWAY\tCLIENT\tTRANSPORT\tDURATION\tSILENT\tIDLE\tBY\tREASON")
	} else if len(c.Missing) == 0 {
		fmt.Fprintln(table, "no gateway has an open connection or a recent disconnect of this player; a gateway's restart clears its history, unless it is a hot restart")
	}
	span := func(ms int64) time.Duration {
		return (time.Duration(ms) * time.Millisecond).Round(100 * time.Millisecond)
	}
	cell := func(s string) string { return cmp.Or(inert(s), "-") }
	for _, r := range c.Recent {
		closed, reason := "open", r.Reason
		if !r.Closed.IsZero() {
			closed = r.Closed.Local().Format("2006-01-02 15:04:05 MST")
		}
		if r.Detail != "" {
			reason += " (" + r.Detail + ")"
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%v\t%v\t%v\t%s\t%s\n", closed, cell(r.Gateway), cell(r.Client), cell(r.Transport),
			span(r.DurationMS), span(r.SilentMS), span(r.IdleMS), cell(r.ClosedBy), cell(reason))
	}
	table.Flush()
	text.WriteString(signalsText(c.Recent))
	for _, hint := range c.Hints {
		fmt.Fprintln(&text, "hint:", inert(hint))
	}
	for _, missing := range c.Missing {
		fmt.Fprintln(&text, "incomplete:", inert(missing))
	}
	return text.String()
}

// signalsText sums up the signals of a player's connections, or returns "" if they have had none.
func signalsText(connections []operator.Connection) string {
	var sent, received uint64
	dropped := make(map[string]uint64)
	for _, c := range connections {
		sent, received = sent+c.SignalsSent, received+c.SignalsReceived
		for reason, n := range c.SignalsDropped {
			dropped[reason] += n
		}
	}
	if sent+received == 0 {
		return ""
	}
	text := fmt.Sprintf("signals: %d sent, %d received", sent, received)
	for _, reason := range slices.Sorted(maps.Keys(dropped)) {
		text += fmt.Sprintf(", %d dropped for %s", dropped[reason], inert(reason))
	}
	return text + "\n"
}
