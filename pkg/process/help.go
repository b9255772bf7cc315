package process

import (
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// FlagGroup is a section of a command's help.
type FlagGroup struct {
	Title string // such as "Database"; the help appends " flags:"
	Flags string // names separated by spaces, in which * matches anything: "db db-*"
}

const groupsAnnotation = "teahouse/flag-groups"

func init() { cobra.AddTemplateFunc("groupedFlags", groupedFlags) }

// GroupFlags makes the help of cmd list its flags by task. A flag appears in the first group that
// matches it, or else under "Other", so flags may be added before or after this call.
func GroupFlags(cmd *cobra.Command, groups ...FlagGroup) {
	if cmd.Annotations == nil {
		cmd.Annotations = make(map[string]string)
	}
	for _, g := range groups {
		cmd.Annotations[groupsAnnotation] += g.Title + "\t" + g.Flags + "\n"
	}
	cmd.SetUsageTemplate(strings.Replace(cmd.UsageTemplate(), "Flags:\n{{.LocalFlags.FlagUsages ", "{{groupedFlags . ", 1))
}

func groupedFlags(cmd *cobra.Command) string {
	groups := cmd.Annotations[groupsAnnotation]
	if groups == "" { // a subcommand inherits the template
		return "Flags:\n" + cmd.LocalFlags().FlagUsages()
	}
	var sections []string
	listed := make(map[string]bool)
	for group := range strings.Lines(groups + "Other\t*") {
		title, patterns, _ := strings.Cut(group, "\t")
		members := pflag.NewFlagSet(title, pflag.ContinueOnError)
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			matches := func(pattern string) bool { ok, _ := path.Match(pattern, f.Name); return ok }
			if !listed[f.Name] && slices.ContainsFunc(strings.Fields(patterns), matches) {
				listed[f.Name] = true
				members.AddFlag(f)
			}
		})
		if members.HasAvailableFlags() {
			sections = append(sections, title+" flags:\n"+members.FlagUsages())
		}
	}
	return strings.Join(sections, "\n")
}
