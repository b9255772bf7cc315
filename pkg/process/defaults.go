package process

import (
	"fmt"
	"log/slog"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"teahouse/pkg/base/setting"
	"teahouse/pkg/base/value"
)

// acceptDescribedDefault makes the description of a setting's default, or its first clause, select that default. next may be nil.
func acceptDescribedDefault(f *pflag.Flag, next translation) translation {
	described := f.Annotations[setting.DefaultAnnotation]
	if described == nil {
		return next
	}
	firstClause, _, _ := strings.Cut(described[0], "; ")
	firstClause, _, _ = strings.Cut(firstClause, ", ")
	reset := []string{f.DefValue}
	if _, isList := f.Value.(pflag.SliceValue); isList || f.DefValue == "[]" {
		reset = nil // each value would add an item
	}
	return func(text string) ([]string, error) {
		typed := value.Narrow(text)
		switch {
		case strings.EqualFold(typed, described[0]), strings.EqualFold(typed, firstClause):
			return reset, nil
		case next == nil:
			return []string{text}, nil
		}
		return next(text)
	}
}

// offWords are what people write to switch a file off, and otherSwitches the remaining words that are no paths.
var (
	offWords      = []string{"false", "no", "off", "disable", "disabled", "none", "null", "nil"}
	otherSwitches = []string{"true", "yes", "on", "enable", "enabled", "stdout", "stderr"}
)

// readAsOff is the annotation of a path setting that was given one of offWords. It holds the word.
const readAsOff = "read-as-off"

func takesPath(f *pflag.Flag) bool {
	return slices.Contains([]string{"FILE", "FOLDER", "DIR", "DIRECTORY", "PATH"}, placeholder(f))
}

// readSwitches keeps a word such as "false" from becoming a file of that name. In a server's setting that can be off, it reads such a
// word as off, and otherwise it rejects the word. next may be nil.
func readSwitches(f *pflag.Flag, isServer bool, next translation) translation {
	isFile := placeholder(f) == "FILE" // directories are often numbered
	canBeOff := isServer && f.Annotations[setting.AlwaysOnAnnotation] == nil
	off := []string{""}
	if _, isList := f.Value.(pflag.SliceValue); isList {
		off = nil
	}
	return func(text string) ([]string, error) {
		typed := value.Narrow(text)
		word := strings.ToLower(typed)
		zeroFile := isFile && word == "0"
		saysOff := zeroFile || slices.Contains(offWords, word)
		delete(f.Annotations, readAsOff)
		switch {
		case saysOff && canBeOff:
			annotate(f, readAsOff, typed)
			return off, nil
		case saysOff, slices.Contains(otherSwitches, word):
			return nil, fmt.Errorf("expected a path, found %q; omit the setting for its default, or write ./%s if that is the name", word, typed)
		case next == nil:
			return []string{text}, nil
		}
		return next(text)
	}
}

func annotate(f *pflag.Flag, key, text string) {
	if f.Annotations == nil {
		f.Annotations = make(map[string][]string)
	}
	f.Annotations[key] = []string{text}
}

// WarnOfSettings logs each path setting that was read as off. It is for the settings of TranslateSettings, once they are parsed.
func WarnOfSettings(set *pflag.FlagSet, log *slog.Logger) {
	set.VisitAll(func(f *pflag.Flag) {
		for _, word := range f.Annotations[readAsOff] {
			log.Warn("path setting read as off; remove it, or write ./ before a file's name", "name", f.Name, "value", word)
		}
	})
}
