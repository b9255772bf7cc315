package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/encoding/protojson"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process"
)

func tokensCommand(t *target) *cobra.Command {
	var asJSON bool
	show := func(cmd *cobra.Command, req *linkpb.JoinTokens) error {
		reply, err := askTokens(cmd, t, req)
		if err != nil {
			return err
		}
		return printTokens(cmd.OutOrStdout(), reply.Tokens, asJSON)
	}
	cmd := &cobra.Command{
		Use: "tokens", Aliases: []string{"token"}, Short: "List, create, expire and revoke the tokens with which machines join", Args: process.NoArgs,
		Long: "Lists the join tokens. The cluster keeps no token's text. A process that has joined stays when its token expires or is revoked.",
		RunE: func(cmd *cobra.Command, _ []string) error { return show(cmd, new(linkpb.JoinTokens)) },
	}
	cmd.PersistentFlags().BoolVar(&asJSON, "json", false, "print JSON")
	list := &cobra.Command{Use: "list", Short: "List the join tokens", Args: process.NoArgs, RunE: cmd.RunE}

	var in time.Duration
	expire := &cobra.Command{
		Use: "expire ID", Short: "Make a token expire now, or after a time", Args: cobra.MatchAll(cobra.ExactArgs(1), isTokenID),
		RunE: func(cmd *cobra.Command, args []string) error {
			return show(cmd, &linkpb.JoinTokens{Expire: args[0], LastsMs: uint64(in.Milliseconds())})
		},
	}
	expire.Flags().DurationVar(&in, "in", 0, "`TIME` for which the token still works (default: none)")
	revoke := &cobra.Command{
		Use: "revoke ID", Short: "Revoke a token that may have been stolen", Args: cobra.MatchAll(cobra.ExactArgs(1), isTokenID),
		Long: `No process can join with the token from then on. "admin audit" shows which ones have joined with it.`,
		RunE: func(cmd *cobra.Command, args []string) error { return show(cmd, &linkpb.JoinTokens{Revoke: args[0]}) },
	}
	cmd.AddCommand(list, createTokenCommand(t, &asJSON), expire, revoke)
	return cmd
}

// isTokenID keeps a token's text, which an operator may paste in place of its id, out of the audit log.
func isTokenID(_ *cobra.Command, args []string) error {
	if args[0] == "" || len(args[0]) > 16 {
		return errors.New("want a token's id, as admin tokens lists it")
	}
	return nil
}

func createTokenCommand(t *target, asJSON *bool) *cobra.Command {
	var lasts time.Duration
	cmd := &cobra.Command{
		Use: "create node|gateway FILE", Short: "Create a token, and write it to a new private file, or with - to standard output", Args: cobra.ExactArgs(2),
		Example: "  admin tokens create node node.token --for 1h",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if args[0] == "" {
				return errors.New("name the token's role: node or gateway")
			}
			secret, report := cmd.OutOrStdout(), cmd.ErrOrStderr()
			if args[1] != "-" { // the file comes first, so that no token is created and then lost
				file, failed := os.OpenFile(args[1], os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
				if failed != nil {
					return failed
				}
				defer func() {
					if err = cmp.Or(err, file.Close()); err != nil {
						os.Remove(file.Name())
					}
				}()
				secret, report = file, cmd.OutOrStdout()
			}
			reply, err := askTokens(cmd, t, &linkpb.JoinTokens{Create: args[0], LastsMs: uint64((lasts + time.Millisecond - 1).Milliseconds())})
			if err != nil {
				return err
			}
			if _, err := fmt.Fprintln(secret, reply.Secret); err != nil {
				return err
			}
			return printTokens(report, reply.Tokens, *asJSON)
		},
	}
	cmd.Flags().DurationVar(&lasts, "for", 0, "`TIME` after which the token expires (default: never)")
	return cmd
}

func askTokens(cmd *cobra.Command, t *target, req *linkpb.JoinTokens) (*linkpb.JoinTokensReply, error) {
	cluster, err := t.open(cmd.Context())
	if err != nil {
		return nil, err
	}
	reply := new(linkpb.JoinTokensReply)
	return reply, cluster.Ask(cmd.Context(), link.MethodJoinTokens, req, reply)
}

func printTokens(out io.Writer, tokens []*linkpb.JoinToken, asJSON bool) error {
	if asJSON {
		format := protojson.MarshalOptions{Multiline: true, UseProtoNames: true, EmitDefaultValues: true}
		_, err := fmt.Fprintln(out, format.Format(&linkpb.JoinTokensReply{Tokens: tokens}))
		return err
	}
	at := func(ms int64) string { return time.UnixMilli(ms).UTC().Format(time.RFC3339) }
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(w, "id\trole\tcreated\tstate")
	for _, t := range tokens {
		state := "valid"
		switch {
		case t.RevokedUnixMs != 0:
			state = "revoked at " + at(t.RevokedUnixMs)
		case t.ExpiresUnixMs > time.Now().UnixMilli():
			state = "valid until " + at(t.ExpiresUnixMs)
		case t.ExpiresUnixMs != 0:
			state = "expired at " + at(t.ExpiresUnixMs)
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", t.Id, t.Role, at(t.CreatedUnixMs), state)
	}
	return w.Flush()
}
