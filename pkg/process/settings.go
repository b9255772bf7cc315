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
	"strings"

	"github.com/knadh/koanf/parsers/yaml"
	"github.com/knadh/koanf/providers/env/v2"
	"github.com/knadh/koanf/providers/rawbytes"
	"github.com/knadh/koanf/v2"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/pkg/bundle"
	"teahouse/pkg/peer"
)

const (
	configFlag = "config"
	printFlag  = "print-config"
	envPrefix  = "TEAHOUSE_"
	forAll     = "all" // the section of a configuration file that every program reads
)

// settings are what a program's flags are set to, and by what. A flag on the command line comes before the environment, that before the
// configuration file, and that before the default.
type settings struct {
	section string // of the file: the program's role
	flags   *pflag.FlagSet
	from    map[string]string // by the flag's name; missing = the default
	hold    map[string]string // what each says, by its name
}

// sections are the roles of who has settings in a file.
func sections() []string { return []string{peer.RoleGateway, peer.RoleNode} }

// readSettings lets a program that serves take its settings from elsewhere too.
func (p *Process) readSettings(root *cobra.Command) {
	f := root.Flags()
	f.String(configFlag, "", "`FILE` with settings, as --"+printFlag+" writes them; the environment ("+envPrefix+"LOG_LEVEL for --log-level) comes before it, and flags before both")
	f.Bool(printFlag, false, "print all settings, where each comes from, and end")
	run := root.RunE
	root.RunE = func(cmd *cobra.Command, args []string) error {
		if only, _ := f.GetBool(printFlag); only {
			return p.settings.print(cmd.OutOrStdout())
		}
		return run(cmd, args)
	}
	p.settings = &settings{section: p.Role, flags: f}
}

// isSetting reports whether a flag says how the program serves. The others ask it for something else, and may be in anybody's environment: TEAHOUSE_VERSION.
func isSetting(f *pflag.Flag) bool {
	return !slices.Contains([]string{printFlag, "help", "version"}, f.Name)
}

// settle gives each flag that the command line has left out what environment or file say.
func (s *settings) settle(environment []string) error {
	s.from, s.hold = make(map[string]string), make(map[string]string)
	defer s.flags.VisitAll(func(f *pflag.Flag) { s.hold[f.Name] = plain(f) })
	s.flags.Visit(func(f *pflag.Flag) { s.from[f.Name] = "command line" })
	vars := koanf.New("\n") // no name has one, so nothing is nested
	if err := vars.Load(env.Provider("\n", env.Opt{
		Prefix: envPrefix, EnvironFunc: func() []string { return environment },
		TransformFunc: func(name, value string) (string, any) {
			return strings.ReplaceAll(strings.ToLower(strings.TrimPrefix(name, envPrefix)), "_", "-"), value
		},
	}), nil); err != nil {
		return err
	}
	for _, name := range vars.Keys() {
		// Others have variables that begin like this, so a name that is no setting is no mistake, unless it is nearly one.
		f := s.flags.Lookup(name)
		if hint := s.near(name); f == nil && hint != "" {
			return fmt.Errorf("%s%s: there is no such setting%s", envPrefix, strings.ReplaceAll(strings.ToUpper(name), "-", "_"), hint)
		}
		if f != nil && isSetting(f) {
			text := vars.String(name)
			values := []string{text}
			if _, many := f.Value.(pflag.SliceValue); many {
				values = strings.Split(text, ",")
			}
			if err := s.set(f, values, "environment"); err != nil {
				return fmt.Errorf("%s%s: %w", envPrefix, strings.ReplaceAll(strings.ToUpper(name), "-", "_"), err)
			}
		}
	}
	file := s.flags.Lookup(configFlag).Value.String()
	if file == "" {
		return nil
	}
	return s.read(file)
}

// read takes the file's settings: those of this program, and those of all.
func (s *settings) read(file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return fmt.Errorf("--%s: %w", configFlag, err)
	}
	all := koanf.New("\n")
	if err := all.Load(rawbytes.Provider(text), yaml.Parser()); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	for section := range all.Raw() {
		if !slices.Contains(append(sections(), forAll), section) {
			return fmt.Errorf("%s: %s: want a section: %s or %s", file, section, strings.Join(sections(), ", "), forAll)
		}
	}
	for _, section := range []string{s.section, forAll} {
		values := all.Get(section)
		if values == nil {
			continue
		}
		list, ok := values.(map[string]any)
		if !ok {
			return fmt.Errorf("%s: %s: want settings, each with a name", file, section)
		}
		for _, name := range slices.Sorted(maps.Keys(list)) {
			f := s.flags.Lookup(name)
			if f == nil || name == configFlag || !isSetting(f) {
				return fmt.Errorf("%s: %s.%s: %s has no such setting%s", file, section, name, s.section, s.near(name))
			}
			texts, err := texts(list[name])
			if err == nil {
				err = s.set(f, texts, file)
			}
			if err != nil {
				return fmt.Errorf("%s: %s.%s: %w", file, section, name, err)
			}
		}
	}
	return nil
}

// near tells of a setting that somebody may have meant.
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

// texts is a value of the file as the command line would have it, once for each time that the flag would be given.
func texts(value any) ([]string, error) {
	switch value := value.(type) {
	case nil:
		return nil, errors.New("it has no value")
	case []any:
		var all []string
		for _, one := range value {
			text, err := texts(one)
			if err != nil {
				return nil, err
			}
			all = append(all, text...)
		}
		return all, nil
	case map[string]any:
		var all []string
		for _, key := range slices.Sorted(maps.Keys(value)) {
			all = append(all, fmt.Sprintf("%s=%v", key, value[key]))
		}
		return []string{strings.Join(all, ",")}, nil
	}
	return []string{fmt.Sprint(value)}, nil
}

// set gives a flag its values, unless something that comes first has done so.
func (s *settings) set(f *pflag.Flag, values []string, from string) error {
	if s.from[f.Name] != "" {
		return nil
	}
	if _, many := f.Value.(pflag.SliceValue); !many && len(values) != 1 {
		return errors.New("want one value, not a list")
	}
	if len(values) != 1 || values[0] != plain(f) { // what holds is not set again: there are defaults that no flag takes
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

// print writes a configuration file that says what holds now, but for secrets.
func (s *settings) print(to io.Writer) error {
	scrub, out := bundle.NewScrubber(nil), new(strings.Builder)
	fmt.Fprintf(out, "%s:\n", s.section)
	s.flags.VisitAll(func(f *pflag.Flag) {
		if f.Name == configFlag || !isSetting(f) || f.Hidden {
			return
		}
		fmt.Fprintf(out, "  %-52s # %s\n", f.Name+": "+string(scrub.Scrub([]byte(written(f)))), cmp.Or(s.from[f.Name], "default"))
	})
	_, err := io.WriteString(to, out.String())
	return err
}

// plain is a flag's value as the flag takes it.
func plain(f *pflag.Flag) string {
	if strings.HasPrefix(f.Value.Type(), "stringTo") { // pflag puts maps in brackets, and in any order
		return strings.Join(slices.Sorted(strings.SplitSeq(strings.Trim(f.Value.String(), "[]"), ",")), ",")
	}
	return f.Value.String()
}

// login is the beginning of a URL or of a database's address, up to its last @: a password may have any character.
var login = regexp.MustCompile(`(?s)^([\w+.-]+:(?://)?[^:/@]*):.*@`)

// written is a flag's value as YAML that reads back as the same, but for a password.
func written(f *pflag.Flag) string {
	if many, ok := f.Value.(pflag.SliceValue); ok {
		text, _ := json.Marshal(append([]string{}, many.GetSlice()...)) // texts are always JSON
		return string(text)
	}
	switch f.Value.Type() {
	case "bool", "int", "int64", "uint64":
		return f.Value.String()
	}
	text, _ := json.Marshal(login.ReplaceAllString(plain(f), "$1:(scrubbed)@"))
	return string(text)
}

// reload reads the settings again, as SIGHUP asks for. Whatever is wrong with them, those that hold stay.
func (p *Process) reload() {
	next := &Process{}
	root := p.command(next)
	next.prepare(root, root.Name())
	err := root.ParseFlags(p.args)
	if err == nil {
		err = cmp.Or(next.settings.settle(os.Environ()), checkNumbers(root.Flags()))
	}
	if err != nil {
		p.Logger().Error("the settings are not read again", "err", err)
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
			p.Logger().Error("the settings are not read again", "err", err)
			return
		}
		live = append(live, taken...)
	}
	p.log.Load().SetLevel(next.Log.Level)
	for _, name := range changed {
		if slices.Contains(live, name) {
			p.Logger().Info("a setting has changed", "name", name)
		} else {
			p.Logger().Warn("a setting has changed that only a new process reads", "name", name)
		}
	}
	p.settings = next.settings
}
