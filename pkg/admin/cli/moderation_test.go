package cli

import (
	"strings"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
)

// A player's text cannot add lines or escape sequences to a moderator's terminal.
func TestReportsPrintTextInertly(t *testing.T) {
	const hostile = "a\x1b[2J\nb\u202e"
	var out strings.Builder
	printReports(&out, &linkpb.ListReportsReply{Reports: []*linkpb.PlayerReport{{
		Id: "chat:1:-7:9", Kind: "room", Room: 7, About: 2, AboutName: hostile, By: 1, Reason: hostile,
		Lines: []*linkpb.ReportedLine{{Player: 2, Name: "Bo", Text: hostile, Reported: true}},
	}}})
	text := out.String()
	if strings.ContainsAny(text, "\x1b\u202e") || strings.Count(text, "\n") != 6 || !strings.Contains(text, "> Bo (2): a") || !strings.Contains(text, "room 000007") {
		t.Errorf("%q", text)
	}
}
