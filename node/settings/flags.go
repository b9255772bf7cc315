package settings

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"teahouse/pkg/admin/settingfile"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/cluster/link/linkpb"
)

// hidden is shown in place of a secret.
const hidden = "(secret)"

// flag is a flag that belongs to the cluster. Its values are a list of texts, of which none means the default.
type flag struct {
	*pflag.Flag
	setting.Traits
}

// clusterFlags yields the flags that belong to the cluster, by name.
func clusterFlags(set *pflag.FlagSet) iter.Seq[flag] {
	var all []flag
	set.VisitAll(func(f *pflag.Flag) {
		if traits, declared := setting.OfCluster(f); declared {
			all = append(all, flag{f, traits})
		}
	})
	return slices.Values(all)
}

func (f flag) form() linkpb.Setting_Form {
	switch {
	case f.Has(setting.File):
		return linkpb.Setting_FILES
	case f.Has(setting.DSN):
		return linkpb.Setting_DSN
	case f.Has(setting.Store):
		return linkpb.Setting_STORE
	}
	return linkpb.Setting_PLAIN
}

func (f flag) isList() bool {
	_, is := f.Value.(pflag.SliceValue)
	return is
}

func (f flag) isMap() bool { return strings.HasPrefix(f.Value.Type(), "stringTo") }

// get returns the flag's current values.
func (f flag) get() []string {
	values := []string{f.Value.String()}
	switch {
	case f.isList():
		values = slices.Clone(f.Value.(pflag.SliceValue).GetSlice())
	case f.isMap(): // pflag puts it in brackets, and in any order
		values = slices.Sorted(strings.SplitSeq(strings.Trim(values[0], "[]"), ","))
	case setting.Zero(f.Flag) != "" && (values[0] == "0" || values[0] == "0s"):
		return nil
	}
	return slices.DeleteFunc(values, func(value string) bool { return value == "" })
}

// set gives the flag these values. It can only add to a map.
func (f flag) set(values []string) error {
	switch {
	case slices.Equal(f.spell(f.get()), f.spell(values)):
		return nil
	case f.isList():
		return f.Value.(pflag.SliceValue).Replace(slices.Clone(values))
	case len(values) == 0 && !f.isMap():
		values = []string{cmp.Or(setting.Zero(f.Flag), f.DefValue)}
	}
	for _, value := range values {
		if err := f.Value.Set(value); err != nil {
			return fmt.Errorf("--%s: %w", f.Name, err)
		}
	}
	return nil
}

// spell writes values so that equivalent ones are equal: it spells the default out, and sorts an unordered list.
func (f flag) spell(values []string) []string {
	switch usual := cmp.Or(setting.Zero(f.Flag), f.DefValue); {
	case f.Has(setting.Unordered):
		return slices.Compact(slices.Sorted(slices.Values(values)))
	case len(values) == 0 && usual != "" && !f.isList() && !f.isMap():
		return []string{usual}
	}
	return values
}

// read returns these values with the content of the files that they name.
func (f flag) read(values []string) (*linkpb.Setting, error) {
	return settingfile.Read(f.Name, f.form(), f.Has(setting.Secret), values)
}

// fingerprint is equal for equivalent values.
func (f flag) fingerprint(s *linkpb.Setting) []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q", f.spell(s.GetValues()), texts(s)))
	return sum[:]
}

// texts returns the content of a setting's files, apart from the differences that editors make.
func texts(s *linkpb.Setting) (all []string) {
	for _, raw := range s.GetFiles() {
		if text, err := textfile.Decode(s.Name, raw); err == nil {
			raw = text
		}
		all = append(all, strings.TrimSpace(strings.ReplaceAll(string(raw), "\r\n", "\n")))
	}
	return all
}

// compared returns the text by which admin health compares nodes. Nodes of release 0.10.0 report the same texts.
func (f flag) compared(s *linkpb.Setting) string {
	values := f.spell(s.GetValues())
	switch {
	case f.Has(setting.File):
		return digest(texts(s))
	case f.Has(setting.Secret), f.isList() && !f.Has(setting.Unordered):
		return digest(values)
	case f.Has(setting.Store): // quotas and endpoints may differ
		address, _, _ := strings.Cut(strings.Join(values, ""), "?")
		return address
	}
	return strings.Join(values, ",")
}

// digest stands for texts that are long or secret. It is "" if they are empty.
func digest(texts []string) string {
	all := strings.TrimSpace(strings.Join(texts, "\n"))
	if all == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(all))
	return fmt.Sprintf("digest %x", sum[:4])
}

// shown describes a value for an operator, without a secret.
func (f flag) shown(s *linkpb.Setting) string {
	switch {
	case len(s.GetValues()) == 0:
	case f.Has(setting.Secret):
		return hidden
	case f.Has(setting.File):
		return fmt.Sprintf("a file of %d bytes, %s", len(slices.Concat(s.Files...)), cmp.Or(f.compared(s), "blank"))
	}
	text := strings.Join(f.spell(s.GetValues()), ",")
	if len(s.GetValues()) == 0 && text == "0" { // the default depends on the cluster
		return ""
	}
	return strings.ToValidUTF8(text, "")
}

// NonDefault is Given for flags that a program has filled without parsing: it returns those that differ from their defaults.
func NonDefault(flags *pflag.FlagSet) map[string][]string {
	given := make(map[string][]string)
	for f := range clusterFlags(flags) {
		if values := f.get(); !slices.Equal(f.spell(values), f.spell(nil)) {
			given[f.Name] = values
		}
	}
	return given
}

// givenAnnotation holds the values that a flag was given before Apply replaced them.
const givenAnnotation = "teahouse/given"

// Given returns the cluster's flags that the command line, the environment or the configuration file has given, with their values.
// Apply does not change the result.
func Given(flags *pflag.FlagSet) map[string][]string {
	given := make(map[string][]string)
	for f := range clusterFlags(flags) {
		if values, replaced := f.Annotations[givenAnnotation]; replaced {
			given[f.Name] = values
		} else if f.Changed {
			given[f.Name] = f.get()
		}
	}
	return given
}

// Redact replaces the values that are secrets themselves, and returns the paths of the files with secrets.
func Redact(flags *pflag.FlagSet) (files []string) {
	for f := range clusterFlags(flags) {
		switch values := f.get(); {
		case len(values) == 0 || !f.Has(setting.Secret):
		case f.Has(setting.File):
			files = append(files, values...)
		case f.Has(setting.DSN) && strings.HasPrefix(values[0], "file:"):
			files = append(files, strings.TrimPrefix(values[0], "file:"))
		case !f.Has(setting.DSN): // a support bundle shows a DSN without its password
			_ = f.set([]string{hidden}) // these flags take any text
		}
	}
	return files
}
