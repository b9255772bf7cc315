package scriptpool

import (
	"fmt"
	"regexp"
	"slices"
)

// A project has its own copy of a worker library. Those up to release 0.9.0 only warn of two mistakes that give wrong results, so the
// node turns these warnings into the errors of the current libraries.
var (
	ignoredMember = regexp.MustCompile(`^"(prompt|phase|expire|validate|unrated|carry|round_?[oO]ver|finished|after_?[hH]and)" (is ignored|gets the table first)`)
	ignoredReturn = regexp.MustCompile(`^move returned .*, which is ignored`)
)

// ignoredFunction returns an error if a description's warnings say that the library does not call a function as the game has written it.
func ignoredFunction(warnings []string) error {
	i := slices.IndexFunc(warnings, ignoredMember.MatchString)
	if i < 0 {
		return nil
	}
	return fmt.Errorf("%.500s", Printable(warnings[i]))
}
