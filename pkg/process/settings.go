package process

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/pkg/base/setting"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/base/value"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process/bundle"
)

const (
	configFlag = "config"
	printFlag  = "print-config"
	envPrefix  = "TEAHOUSE_"
	forAll     = "all" // the section of a configuration file that every program reads
)

// SettingsAnnotation is the key of a cobra annotation for a server's subcommand that reads the server's settings, from the same sources.
// Its value names those that the subcommand also takes as flags, separated by spaces.
const SettingsAnnotation = "settings"

// settings records each flag's value and source. In order of precedence, the sources are the command line, the environment,
// the configuration file and the default.
type settings struct {
	section string // the configuration file's section to read, which is the program's role
	flags   *pflag.FlagSet
	from    map[string]string // source by flag name; missing = the default
	hold    map[string]string // value by flag name
	ignored []string          // empty environment variables that were ignored in favour of the configuration file
}

// sections lists the roles that have a section in the configuration file.
func sections() []string { return []string{peer.RoleGateway, peer.RoleNode} }

// readSettings adds --config and --print-config to a server's command.
func (p *Process) readSettings(root *cobra.Command) {
	f := root.Flags()
	f.String(configFlag, "", "YAML `FILE` in the format of --"+printFlag+"; environment variables ("+envPrefix+"LOG_LEVEL for --log-level) override it, and flags override both")
	f.Bool(printFlag, false, "print every setting with its source, without secrets, and exit")
	for _, sub := range root.Commands() {
		shared := sub.Annotations[SettingsAnnotation]
		if shared == "" {
			continue
		}
		for name := range strings.FieldsSeq(configFlag + " " + shared) {
			sub.Flags().AddFlag(f.Lookup(name))
		}
	}
	run := root.RunE
	root.RunE = func(cmd *cobra.Command, args []string) error {
		if only, _ := f.GetBool(printFlag); only {
			return p.settings.print(cmd.OutOrStdout())
		}
		return run(cmd, args)
	}
	p.settings = &settings{section: p.Role, flags: f}
}

// isSetting reports whether a flag configures the server. The others select an action, and are not read from the environment,
// where a variable such as TEAHOUSE_VERSION may be set for another purpose.
func isSetting(f *pflag.Flag) bool {
	return !slices.Contains([]string{printFlag, "help", "version"}, f.Name)
}

// settle fills each flag that the command line omits from the environment or the configuration file.
func (s *settings) settle(environment []string) error {
	s.from, s.hold = make(map[string]string), make(map[string]string)
	defer s.flags.VisitAll(func(f *pflag.Flag) { s.hold[f.Name] = plain(f) })
	s.flags.VisitAll(func(f *pflag.Flag) {
		if f.Changed { // also by a subcommand that shares the flag
			s.from[f.Name] = "command line"
		}
	})
	variables := make(map[string]string)
	for _, one := range environment {
		if name, text, _ := strings.Cut(one, "="); strings.HasPrefix(name, envPrefix) {
			variables[name] = strings.TrimSuffix(text, "\r") // from an environment file with CRLF
		}
	}
	empty := make(map[string]string) // names of empty environment variables, by flag name
	for _, variable := range slices.Sorted(maps.Keys(variables)) {
		name, text := strings.ReplaceAll(strings.ToLower(strings.TrimPrefix(variable, envPrefix)), "_", "-"), variables[variable]
		// Other tools use this prefix too, so an unknown name is an error only if it resembles a setting.
		f := s.flags.Lookup(name)
		if hint := s.near(name); f == nil && hint != "" {
			return fmt.Errorf("%s: there is no such setting%s", variable, hint)
		}
		if f == nil || !isSetting(f) {
			continue
		}
		if strings.TrimSpace(text) == "" { // what VARIABLE=${UNSET} expands to
			empty[name] = variable
			continue
		}
		values := []string{text}
		if f.Value.Type() == "stringLines" { // a list whose values may contain commas
			values = strings.Split(text, "\n")
		} else if _, many := f.Value.(pflag.SliceValue); many {
			values = value.List(text)
		}
		if err := s.set(f, values, "environment"); err != nil {
			return fmt.Errorf("%s: %w", variable, err)
		}
	}
	file := s.flags.Lookup(configFlag).Value.String()
	if file != "" {
		if err := s.read(file); err != nil {
			return err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(empty)) {
		switch f := s.flags.Lookup(name); {
		case file != "" && s.from[name] == file:
			s.from[name] += " (" + empty[name] + " is empty and ignored)"
			s.ignored = append(s.ignored, empty[name])
		case f.Value.Type() == "string": // TEAHOUSE_STATUS= turns the status listener off
			if err := s.set(f, []string{""}, "environment"); err != nil {
				return fmt.Errorf("%s: %w", empty[name], err)
			}
		}
	}
	return nil
}

// read applies the file's section for this role, and then its section "all".
func (s *settings) read(file string) error {
	text, err := textfile.Read(file, maxConfig)
	if err != nil {
		return fmt.Errorf("--%s: %w", configFlag, err)
	}
	config := &configFile{name: file}
	all, err := config.sections(text)
	if err != nil {
		return err
	}
	for _, section := range []string{s.section, forAll} {
		for _, e := range all[section] {
			f := s.flags.Lookup(e.key)
			if f == nil || e.key == configFlag || !isSetting(f) {
				return textfile.Errorf(file, e.line, "%s.%s: %s has no such setting%s", section, e.key, s.section, s.near(e.key))
			}
			texts, err := config.texts(e.value, strings.HasPrefix(f.Value.Type(), "stringTo"))
			if err == nil {
				err = s.set(f, texts, file)
			}
			if err != nil {
				return textfile.Errorf(file, e.line, "%s.%s: %w", section, e.key, err)
			}
		}
	}
	return nil
}

// near returns a "did you mean" hint for a misspelled setting, or "".
func (s *settings) near(name string) string {
	bare := strings.NewReplacer("-", "", "_", "")
	var meant string
	s.flags.VisitAll(func(f *pflag.Flag) {
		if bare.Replace(strings.ToLower(name)) == bare.Replace(f.Name) {
			meant = "; did you mean " + f.Name + "?"
		}
	})
	return meant
}

// set assigns a flag's values, unless a source of higher precedence already has.
func (s *settings) set(f *pflag.Flag, values []string, from string) error {
	if s.from[f.Name] != "" {
		return nil
	}
	if _, many := f.Value.(pflag.SliceValue); !many && len(values) != 1 {
		return errors.New("expected one value, found a list")
	}
	if len(values) != 1 || values[0] != plain(f) { // skip an unchanged value, because some defaults cannot be parsed by their own flag
		for _, value := range values {
			if err := f.Value.Set(value); err != nil {
				return err
			}
		}
	}
	f.Changed = true
	s.from[f.Name] = from
	return nil
}

// print writes the current settings as a configuration file, without secrets.
func (s *settings) print(to io.Writer) error {
	out := new(strings.Builder)
	fmt.Fprintf(out, "%s:\n", s.section)
	s.flags.VisitAll(func(f *pflag.Flag) {
		if f.Name == configFlag || !isSetting(f) || f.Hidden {
			return
		}
		if shown, filled := setting.Filled(f); filled { // a comment, because a node that read the line would no longer follow the cluster
			fmt.Fprintf(out, "  # %-50s # cluster\n", f.Name+": "+strconv.Quote(shown))
			return
		}
		fmt.Fprintf(out, "  %-52s # %s\n", f.Name+": "+written(f), cmp.Or(s.from[f.Name], "default"))
	})
	_, err := io.WriteString(to, out.String())
	return err
}

// plain returns a flag's value in the syntax that the flag accepts.
func plain(f *pflag.Flag) string {
	if strings.HasPrefix(f.Value.Type(), "stringTo") { // pflag puts maps in brackets, and in any order
		return strings.Join(slices.Sorted(strings.SplitSeq(strings.Trim(f.Value.String(), "[]"), ",")), ",")
	}
	return f.Value.String()
}

// written is a flag's value as YAML that reads back as the same, except for secrets.
func written(f *pflag.Flag) string {
	var shown any = public(f, plain(f))
	if many, ok := f.Value.(pflag.SliceValue); ok {
		list := []string{}
		for _, item := range many.GetSlice() {
			list = append(list, public(f, item))
		}
		shown = list
	}
	switch f.Value.Type() {
	case "bool", "int", "int64", "uint64":
		return f.Value.String()
	}
	var text strings.Builder
	out := json.NewEncoder(&text)
	out.SetEscapeHTML(false)
	out.Encode(shown) // strings always encode
	return strings.TrimSpace(text.String())
}

// public returns a flag's value without secrets. A path is not a secret, however random it looks.
func public(f *pflag.Flag, text string) string {
	isPath := takesPath(f) && looksLikePath.MatchString(text)
	if isPath || databaseFile.MatchString(text) {
		return text
	}
	return string(bundle.NewScrubber(nil).Scrub([]byte(bundle.ScrubAddress(text))))
}

// These patterns match a file's path, but not a secret that was pasted in its place.
var (
	looksLikePath = regexp.MustCompile(`^(?:[/.~][^:=\n]*|[^:=\n]*\.[a-z]{2,5})$`)
	databaseFile  = regexp.MustCompile(`^(?:sqlite|file):[^:=\n]*$`)
)

// reload rereads the settings on SIGHUP. On any error, the current settings stay in effect.
func (p *Process) reload() {
	next := &Process{}
	root := p.command(next)
	next.prepare(root, root.Name())
	err := root.ParseFlags(p.args)
	if err == nil {
		err = cmp.Or(next.settings.settle(os.Environ()), CheckNumbers(root.Flags()))
	}
	if err != nil {
		p.Logger().Error("configuration reload failed; keeping the current settings", "err", err)
		return
	}
	var changed []string
	for name, now := range next.settings.hold {
		if now != p.settings.hold[name] {
			changed = append(changed, name)
		}
	}
	slices.Sort(changed)
	live := []string{"log-level"}
	if p.Changed != nil && len(changed) > 0 {
		taken, err := p.Changed(next.settings.flags)
		if err != nil {
			p.Logger().Error("configuration reload failed; keeping the current settings", "err", err)
			return
		}
		live = append(live, taken...)
	}
	p.log.Load().SetLevel(next.Log.Level)
	for _, name := range changed {
		if slices.Contains(live, name) {
			p.Logger().Info("setting changed", "name", name)
		} else {
			p.Logger().Warn("setting changed; restart the process to apply it", "name", name)
		}
	}
	p.settings = next.settings
	p.warnIgnored()
}

func (p *Process) warnIgnored() {
	WarnOfSettings(p.settings.flags, p.Logger())
	for _, variable := range p.settings.ignored {
		p.Logger().Warn("empty environment variable ignored; using the value in the configuration file", "variable", variable)
	}
}
