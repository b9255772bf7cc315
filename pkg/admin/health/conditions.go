package health

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

// maxText limits a condition's text, in bytes.
const maxText = 400

// maxSkew is how far two clocks may differ. Reports that are delayed by some seconds stay well within it.
const maxSkew = 30 * time.Second

// Conditions are the faults that a process observes at one moment.
type Conditions []*linkpb.Condition

// Add adds a condition, unless there is one with this name and about. The text follows the name of the process that is at fault.
func (c *Conditions) Add(name, about, format string, args ...any) {
	about = strings.ToValidUTF8(about, "")
	if slices.ContainsFunc(*c, func(one *linkpb.Condition) bool { return one.Name == name && one.About == about }) {
		return
	}
	text := fmt.Sprintf(format, args...)
	if len(text) > maxText {
		text = text[:maxText] + "..."
	}
	*c = append(*c, &linkpb.Condition{Name: name, About: about, Text: strings.ToValidUTF8(text, "")})
}

// When adds a condition of the process itself if it holds.
func (c *Conditions) When(holds bool, name, format string, args ...any) {
	if holds {
		c.Add(name, "", format, args...)
	}
}

// AddLink adds the condition of a link to a node, if it has one.
func (c *Conditions) AddLink(node string, linked, steady bool) {
	if !linked {
		c.Add(NodeUnlinked, node, "has no link to %s", node)
	}
	if !steady {
		c.Add(LinkUnsteady, node, "keeps losing its link to %s (packet loss, or pauses at either end)", node)
	}
}

// AddRegistry adds the registry's problem, unless that is "".
func (c *Conditions) AddRegistry(problem string) {
	if problem != "" {
		c.Add(RegistryDegraded, "", "cannot use the registry: %s", problem)
	}
}

// AddClock adds a condition if the process's clock is too far ahead of the others, or behind them.
func (c *Conditions) AddClock(ahead time.Duration) {
	if ahead.Abs() > maxSkew {
		c.Add(ClockSkew, "", "%s", describeSkew(ahead))
	}
}

func describeSkew(ahead time.Duration) string {
	if ahead > 0 {
		return fmt.Sprintf("its clock is %v ahead of the others", ahead.Round(time.Second))
	}
	return fmt.Sprintf("its clock is %v behind the others", -ahead.Round(time.Second))
}

// AddDatabasePath adds a condition if the node's probes or settlements keep failing, or its probes keep being late. If there is such
// a condition already, it adds the error to that.
func (c *Conditions) AddDatabasePath(path *linkpb.DatabasePath) {
	c.When(path.Late, DatabaseSlow, "gets late answers from the database")
	if path.FailingMs == 0 {
		return
	}
	if !c.Has(DatabaseDegraded) {
		*c = append(*c, &linkpb.Condition{Name: DatabaseDegraded, Text: "cannot use the database", AgeMs: path.FailingMs})
	}
	for _, one := range *c {
		if one.Name == DatabaseDegraded && path.Error != "" {
			one.Text += ": " + path.Error
		}
	}
}

// Has reports whether there is a condition of this name.
func (c Conditions) Has(name string) bool {
	return slices.ContainsFunc(c, func(one *linkpb.Condition) bool { return one.Name == name })
}

// Intermittent reports whether a gateway with these conditions is expected to be silent at times.
func (c Conditions) Intermittent() bool { return c.Has(LinkUnsteady) || c.Has(ProcessPausing) }

// Lasting returns the conditions that have lasted long enough to be problems.
func (c Conditions) Lasting() Conditions {
	return slices.DeleteFunc(slices.Clone(c), func(one *linkpb.Condition) bool { return ms(one.AgeMs) < kindOf(one.Name).after })
}

// withoutEffects drops the conditions that another one explains.
func (c Conditions) withoutEffects() Conditions {
	return slices.DeleteFunc(slices.Clone(c), func(one *linkpb.Condition) bool { return slices.ContainsFunc(kindOf(one.Name).causes, c.Has) })
}

func ms(n uint64) time.Duration { return time.Duration(n) * time.Millisecond }

func moment(t time.Time) string { return t.UTC().Format("2006-01-02 15:04:05 UTC") }
