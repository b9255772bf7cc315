package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/encoding/protojson"

	"teahouse/pkg/admin/settingfile"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

// settingsCommand shows the cluster's settings, or changes them.
func settingsCommand(t *target) *cobra.Command {
	var dryRun, asJSON bool
	cmd := &cobra.Command{
		Use: "settings [set NAME VALUE… | set NAME=VALUE… | reset NAME…]", Short: "Show or change the settings that all nodes share",
		Long: `Shows the nodes' flags that belong to the cluster, without their secrets. "set" changes one for all nodes, or in the form
NAME=VALUE several at once. "reset" returns to the default. The files that a value names are read here.

Each node checks that it could start with the result, or nothing changes. New content for a file that is already in use applies
at once. The output names the nodes that need a restart for anything else, and those whose own flag wins.`,
		Example: "  admin settings set hidden-words words.txt\n  admin settings set oidc-issuer=https://id.example oidc-client-id=teahouse\n  admin settings reset watch-delay",
		Args: func(_ *cobra.Command, args []string) error {
			_, err := typedSettings(args)
			return err
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			typed, _ := typedSettings(args)
			cluster, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			reply := new(linkpb.SettingsReply)
			if err := cluster.Ask(cmd.Context(), link.MethodSettings, new(linkpb.Settings), reply); err != nil {
				return err
			}
			if len(typed) > 0 {
				change, err := readSettings(typed, reply.Settings)
				if err != nil {
					return err
				}
				if err := cluster.Ask(cmd.Context(), link.MethodSettings, &linkpb.Settings{Change: change, DryRun: dryRun}, reply); err != nil {
					return err
				}
				keepSettings(reply, change)
			}
			switch {
			case asJSON:
				_, err = fmt.Fprintln(cmd.OutOrStdout(), protojson.MarshalOptions{Multiline: true, UseProtoNames: true, EmitDefaultValues: true}.Format(reply))
			case dryRun && len(typed) > 0:
				_, err = fmt.Fprintln(cmd.OutOrStdout(), "the change is valid; nothing was changed")
			default:
				err = columns(cmd, func(w io.Writer) { printSettings(w, reply) })
			}
			return err
		},
	}
	dryRunFlag(cmd, &dryRun)
	jsonFlag(cmd, &asJSON)
	return cmd
}

// typedSettings returns the change that the arguments ask for. Its values still name files.
func typedSettings(args []string) (typed []*linkpb.Setting, err error) {
	add := func(name string, values ...string) {
		i := slices.IndexFunc(typed, func(s *linkpb.Setting) bool { return s.Name == name })
		if i < 0 {
			i, typed = len(typed), append(typed, &linkpb.Setting{Name: name})
		}
		typed[i].Values = append(typed[i].Values, values...)
	}
	switch {
	case len(args) == 0, len(args) == 1 && args[0] == "show":
	case len(args) > 1 && args[0] == "reset":
		for _, name := range args[1:] {
			add(name)
		}
	case len(args) > 1 && args[0] == "set" && strings.Contains(args[1], "="):
		for _, pair := range args[1:] {
			name, value, found := strings.Cut(pair, "=")
			if !found {
				return nil, errors.New("after one NAME=VALUE, every argument must have that form")
			}
			add(name, value)
		}
	case len(args) > 2 && args[0] == "set":
		add(args[1], args[2:]...)
	default:
		return nil, errors.New(`expected no arguments, "set NAME VALUE" or "reset NAME"`)
	}
	return typed, nil
}

// readSettings adds the content of the files that the values name. An empty value is the default.
func readSettings(typed []*linkpb.Setting, known []*linkpb.ShownSetting) (change []*linkpb.Setting, err error) {
	for _, s := range typed {
		var declared *linkpb.ShownSetting // the cluster explains a name that it does not know
		if i := slices.IndexFunc(known, func(k *linkpb.ShownSetting) bool { return k.Name == s.Name }); i >= 0 {
			declared = known[i]
		}
		values := slices.DeleteFunc(s.Values, func(value string) bool { return value == "" })
		isInline := func(value string) bool { return strings.HasPrefix(value, "mysql:") }
		if declared.GetForm() == linkpb.Setting_DSN && slices.ContainsFunc(values, isInline) {
			return nil, fmt.Errorf("every user of this machine can read a command line: put the address in a file with mode 0600, and set %s file:FILE", s.Name)
		}
		read, err := settingfile.Read(s.Name, declared.GetForm(), declared.GetSecret(), values)
		if err != nil {
			return nil, err
		}
		change = append(change, read)
	}
	return change, nil
}

// keepSettings reduces a reply to the changed settings, and to all that still need a restart.
func keepSettings(reply *linkpb.SettingsReply, change []*linkpb.Setting) {
	unchanged := func(name string) bool {
		return !slices.ContainsFunc(change, func(s *linkpb.Setting) bool { return s.Name == name })
	}
	reply.Settings = slices.DeleteFunc(reply.Settings, func(s *linkpb.ShownSetting) bool { return unchanged(s.Name) })
	for _, node := range reply.Nodes {
		node.Own, node.Overriding = slices.DeleteFunc(node.Own, unchanged), slices.DeleteFunc(node.Overriding, unchanged)
	}
}

func printSettings(w io.Writer, reply *linkpb.SettingsReply) {
	fmt.Fprintln(w, "setting\tvalue\tfrom\town flag wins on")
	for _, s := range reply.Settings {
		var own []string
		for _, node := range reply.Nodes {
			switch {
			case slices.Contains(node.Overriding, s.Name):
				own = append(own, node.Name+" (differs)")
			case slices.Contains(node.Own, s.Name):
				own = append(own, node.Name)
			}
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", s.Name, cmp.Or(strings.Join(strings.Fields(s.Value), " "), "-"), s.Source, cmp.Or(strings.Join(own, ", "), "-"))
	}
	fmt.Fprintln(w)
	settled := true
	for _, node := range reply.Nodes {
		switch {
		case node.Failure != "":
			fmt.Fprintf(w, "%s did not answer, and gets the settings when it does: %s\n", node.Name, node.Failure)
		case node.Invalid != "":
			fmt.Fprintf(w, "%s could not start with these settings: %s\n", node.Name, node.Invalid)
		case len(node.Restart) > 0:
			fmt.Fprintf(w, "%s needs a restart to apply: %s\n", node.Name, strings.Join(node.Restart, ", "))
		default:
			continue
		}
		settled = false
	}
	if settled {
		fmt.Fprintln(w, "no node needs a restart")
	}
}
