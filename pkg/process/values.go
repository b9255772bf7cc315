package process

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/pkg/base/value"
)

// A translation rewrites a flag value as people type it into the form that pflag reads. Each result is passed to the flag's Set.
type translation func(text string) ([]string, error)

// translated is a flag's value behind a translation.
type translated struct {
	pflag.Value
	translate translation
}

func (t translated) Set(text string) error {
	texts, err := t.translate(text)
	for i := 0; err == nil && i < len(texts); i++ {
		err = t.Value.Set(texts[i])
	}
	return err
}

type translatedList struct {
	translated
	pflag.SliceValue
}

// translateFlags gives the flags of cmd and its subcommands the syntax of package value. The
// command line, the environment and the configuration file all go through it. isServer means
// that cmd's own flags are a server's settings.
func translateFlags(cmd *cobra.Command, isServer bool) {
	translate := func(f *pflag.Flag) { translateFlag(f, isServer) }
	cmd.Flags().VisitAll(translate)
	cmd.PersistentFlags().VisitAll(translate)
	for _, sub := range cmd.Commands() {
		translateFlags(sub, false)
	}
}

// TranslateSettings gives a server's settings the syntax that they have in its own program. It is for a program that parses them
// without a Process.
func TranslateSettings(set *pflag.FlagSet) {
	set.VisitAll(func(f *pflag.Flag) { translateFlag(f, true) })
}

func translateFlag(f *pflag.Flag, isServer bool) {
	switch f.Value.(type) {
	case *translated, *translatedList: // a flag can be in several sets
		return
	}
	t := translated{f.Value, translationOf(f)}
	if takesPath(f) {
		t.translate = readSwitches(f, isServer, t.translate)
	}
	if isServer {
		t.translate = acceptDescribedDefault(f, t.translate)
	}
	if t.translate == nil {
		return
	}
	if list, ok := f.Value.(pflag.SliceValue); ok {
		f.Value = &translatedList{t, list}
	} else {
		f.Value = &t
	}
	if f.DefValue == "0s" || f.DefValue == "[]" { // pflag omits these from the help only for its own types
		f.DefValue = ""
	}
}

func translationOf(f *pflag.Flag) translation {
	switch kind := f.Value.Type(); kind {
	case "string": // with --rules "$(cat FILE)", the value keeps the file's byte order mark and final carriage return
		return func(text string) ([]string, error) {
			return []string{strings.TrimSuffix(strings.TrimPrefix(text, "\ufeff"), "\r")}, nil
		}
	case "bool":
		return scalar(value.Bool)
	case "duration":
		return scalar(value.Duration)
	case "float64":
		return func(text string) ([]string, error) {
			if _, err := strconv.ParseFloat(text, 64); err == nil { // CheckNumbers refuses NaN and infinity
				return []string{text}, nil
			}
			return scalar(value.Float)(text)
		}
	case "int", "int32", "int64", "uint", "uint16", "uint32", "uint64":
		return integer(f)
	case "intSlice":
		return integers(integer(f))
	case "stringToInt":
		return namedIntegers(integer(f))
	case "stringSlice":
		return func(text string) ([]string, error) {
			if strings.Contains(text, `"`) { // CSV quoting protects a comma
				return []string{text}, nil
			}
			return []string{strings.Join(value.List(text), ",")}, nil
		}
	case "stringArray": // file names and command lines may contain commas
		if slices.Contains([]string{"ADDRESS", "CIDR", "DOMAIN", "HOST", "KIND", "NAME", "NETWORK", "ORIGIN", "TYPE", "URL"}, placeholder(f)) {
			return items
		}
	default:
		if _, list := f.Value.(pflag.SliceValue); list && kind == strings.ToUpper(kind) { // a program's own type, such as NETWORK
			return items
		}
	}
	return nil
}

// placeholder is what the help calls a flag's value, such as FILE.
func placeholder(f *pflag.Flag) string {
	name, _ := pflag.UnquoteUsage(f)
	return name
}

func scalar[T any](parse func(string) (T, error)) translation {
	return func(text string) ([]string, error) {
		v, err := parse(text)
		return []string{fmt.Sprint(v)}, err
	}
}

func items(text string) ([]string, error) { return value.List(text), nil }

var thousands = regexp.MustCompile(`\d,0\d\d(\D|$)`)

// integer accepts a whole number, or a quantity in the unit that the flag's placeholder names.
func integer(f *pflag.Flag) translation {
	unit := placeholder(f)
	return scalar(func(text string) (any, error) {
		if n, err := value.Uint(text); err == nil {
			return n, nil
		}
		n, err := value.Int(text)
		switch {
		case err == nil:
		case unit == "DAYS":
			const day = 24 * time.Hour
			if d, err := value.Duration(text); err == nil && d%day == 0 {
				return int64(d / day), nil
			}
			err = fmt.Errorf("%q is not a whole number of days; write it as 30 or 30d", text)
		case unit == "MIB":
			if size, err := value.Size(text); err == nil && size%(1<<20) == 0 {
				return size >> 20, nil
			}
			err = fmt.Errorf("%q is not a whole number of MiB; write it as 64 or 64MiB", text)
		case unit == "SIZE" || unit == "BYTES":
			return value.Size(text)
		}
		return n, err
	})
}

func integers(one translation) translation {
	return func(text string) ([]string, error) {
		if thousands.MatchString(value.Narrow(text)) {
			return nil, fmt.Errorf("commas separate the numbers in %q; write each without a thousands separator", text)
		}
		var all []string
		for _, item := range value.List(text) {
			n, err := one(item)
			if err != nil {
				return nil, err
			}
			all = append(all, n...)
		}
		if len(all) == 0 {
			return nil, fmt.Errorf("%q is not a list of numbers", text)
		}
		return []string{strings.Join(all, ",")}, nil
	}
}

func namedIntegers(one translation) translation {
	return func(text string) ([]string, error) {
		var names, pairs []string
		for _, item := range value.List(value.Narrow(text)) {
			name, number, ok := strings.Cut(item, "=")
			if name = strings.TrimSpace(name); !ok {
				return nil, fmt.Errorf("%q is not NAME=NUMBER", item)
			}
			if slices.Contains(names, name) {
				return nil, fmt.Errorf("%q is given twice", name)
			}
			n, err := one(number)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", name, err)
			}
			names, pairs = append(names, name), append(pairs, name+"="+n[0])
		}
		return pairs, nil
	}
}
