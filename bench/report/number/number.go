// Package number checks the numbers that users give to bench.
package number

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"teahouse/pkg/base/value"
)

var grouped = regexp.MustCompile(`^\+?[1-9]\d{0,2}\.\d{3}$`)

// Unambiguous refuses a number such as 1.000 or 2.500, whose point may separate thousands.
func Unambiguous(text string) error {
	text = value.Narrow(text)
	if !grouped.MatchString(text) {
		return nil
	}
	decimal, _ := strconv.ParseFloat(text, 64) // cannot fail: text matches the pattern
	written := fmt.Sprint(decimal)
	if written == text {
		written += "0"
	}
	return fmt.Errorf("the point in %q is ambiguous; write %s or %s", text, strings.Replace(text, ".", "", 1), written)
}
