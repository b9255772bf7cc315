package host

import (
	"errors"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

func TestCheckReportNamesTheFirstFailures(t *testing.T) {
	g, out := new(checkedGame), new(strings.Builder)
	g.add(1, nil)
	g.add(2, errUnchecked)
	for id := range game.TableID(7) {
		g.add(3+id, errors.New("misfit"))
	}
	err := writeCheckReport(out, map[string]*checkedGame{"race": g})
	if err == nil || !strings.Contains(err.Error(), "7 of the open matches") {
		t.Errorf("the check ends with %v", err)
	}
	if got := out.String(); !strings.HasPrefix(got, "race: 1 passed, 7 failed, 1 unchecked\n") || strings.Count(got, "misfit") != namedFailures {
		t.Errorf("the report is\n%s", got)
	}
}

func TestCheckReportOfViews(t *testing.T) {
	g, out := new(checkedGame), new(strings.Builder)
	g.add(1, script.ErrViewVaries)
	g.add(2, script.ErrViewFieldMissing)
	err := writeCheckReport(out, map[string]*checkedGame{"race": g})
	for _, want := range []string{"0 passed, 1 failed, 1 unchecked\n", "unchecked: " + script.ErrViewVaries.Error(), "only a rollback"} {
		if err == nil || !strings.Contains(out.String(), want) {
			t.Errorf("%v, and no %q in\n%s", err, want, out)
		}
	}
}
