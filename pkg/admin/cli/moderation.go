package cli

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func moderationCommands(t *target) []*cobra.Command {
	return []*cobra.Command{
		searchCommand(t), showPlayerCommand(t), reportsCommand(t), clipsCommand(t), messagesCommand(t), removeMessagesCommand(t),
		removeNameCommand(t), deleteAccountCommand(t), announcementsCommand(t), publicChatCommand(t), challengesCommand(t),
	}
}

// calling makes cmd call a published method with the request that its arguments give, and print the reply as text or JSON.
func calling[R proto.Message](t *target, cmd *cobra.Command, method string, request func(args []string) (proto.Message, error), show func(io.Writer, R)) *cobra.Command {
	jsonFlag(cmd, new(bool))
	cmd.RunE = runCall(t, method, request, show)
	return cmd
}

// runCall returns a cobra RunE function that calls method and prints the reply; see calling.
func runCall[R proto.Message](t *target, method string, request func(args []string) (proto.Message, error), show func(io.Writer, R)) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		req, err := request(args)
		if err != nil {
			return err
		}
		cluster, err := t.open(cmd.Context())
		if err != nil {
			return err
		}
		var none R
		reply := none.ProtoReflect().Type().New().Interface().(R)
		if err := cluster.Ask(cmd.Context(), method, req, reply); err != nil {
			return err
		}
		if asJSON, _ := cmd.Flags().GetBool("json"); asJSON {
			text, err := protojson.MarshalOptions{UseProtoNames: true, EmitDefaultValues: true, Indent: "  "}.Marshal(reply)
			if err == nil {
				_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s\n", text)
			}
			return err
		}
		w := tabwriter.NewWriter(cmd.OutOrStdout(), 0, 8, 2, ' ', 0)
		show(w, reply)
		return w.Flush()
	}
}

func dated(unixMs int64) string { return time.UnixMilli(unixMs).Format("2006-01-02 15:04 MST") }

func playerLabel(id uint64, name string) string {
	if id == 0 {
		return "bot"
	}
	return strings.TrimSpace(fmt.Sprintf("%s (%d)", inert(name), id))
}

func playerStatus(p *linkpb.PlayerMatch) string {
	switch {
	case p.GetBanned():
		return "banned"
	case p.GetAccount():
		return "account"
	}
	return "guest"
}

func searchCommand(t *target) *cobra.Command {
	return calling(t, &cobra.Command{
		Use: "search TEXT", Short: "Find players by name or ID, or a table by ID", Args: cobra.ExactArgs(1),
		Long: `Finds players whose name starts with TEXT, ignoring case. A guest who has finished no hand is found only by the whole name.
TEXT may also be a player ID, or a table ID as the game shows it or as SHARD-NUMBER.`,
	}, link.MethodSearch, func(args []string) (proto.Message, error) {
		return &linkpb.Search{Query: args[0]}, nil
	}, printSearch)
}

func printSearch(w io.Writer, r *linkpb.SearchReply) {
	if len(r.Players) > 0 {
		fmt.Fprintln(w, "ID\tSTATUS\tNAME")
	} else if r.Table == nil {
		fmt.Fprintln(w, "no player or table matches")
	}
	for _, p := range r.Players {
		fmt.Fprintf(w, "%d\t%s\t%s\n", p.Player, playerStatus(p), inert(p.Name))
	}
	if r.More {
		fmt.Fprintln(w, "more names match; give more of the name")
	}
	if r.Table == nil {
		return
	}
	state := "ended"
	if len(r.Table.Seated) > 0 {
		state = "running"
	}
	fmt.Fprintf(w, "table %v (%d): %s\n", game.TableID(r.Table.Table), r.Table.Table, state)
	for _, p := range r.Table.Seated {
		fmt.Fprintf(w, "  seated: %s\n", playerLabel(p.Player, p.Name))
	}
	for _, s := range r.Table.Scores {
		fmt.Fprintf(w, "  hand %d\t%s\t%+d\t%s\n", s.Hand, dated(s.FinishedUnixMs), s.Score, playerLabel(s.Player, s.Name))
	}
}

func showPlayerCommand(t *target) *cobra.Command {
	var before uint64
	cmd := &cobra.Command{Use: "player PLAYER", Short: "Show a player's account, inventories, sanctions and hands", Args: cobra.ExactArgs(1)}
	calling(t, cmd, link.MethodPlayer, func(args []string) (proto.Message, error) {
		player, err := t.player(cmd.Context(), args[0])
		return &linkpb.ShowPlayer{Player: uint64(player), HandsBefore: before}, err
	}, printPlayer)
	cmd.Flags().Uint64Var(&before, "before", 0, "show older hands, from the `CURSOR` that the previous page printed")
	return cmd
}

func printPlayer(w io.Writer, r *linkpb.ShowPlayerReply) {
	fmt.Fprintf(w, "player\t%s\nstatus\t%s\n", playerLabel(r.Player.GetPlayer(), r.Player.GetName()), playerStatus(r.Player))
	if r.RegisteredUnixMs != 0 {
		fmt.Fprintf(w, "registered\t%s\n", dated(r.RegisteredUnixMs))
	}
	if r.BannedUntilUnixMs != 0 {
		fmt.Fprintf(w, "banned\tuntil %s\n", dated(r.BannedUntilUnixMs))
	}
	if r.MutedIndefinitely {
		fmt.Fprintln(w, "muted\tindefinitely")
	} else if r.MutedUntilUnixMs != 0 {
		fmt.Fprintf(w, "muted\tuntil %s\n", dated(r.MutedUntilUnixMs))
	}
	if r.HandsPlayed > 0 {
		fmt.Fprintf(w, "totals\t%d hands, score %+d, rating %d\n", r.HandsPlayed, r.Score, r.Rating)
	}
	for _, name := range slices.Sorted(maps.Keys(r.Inventories)) {
		fmt.Fprintf(w, "inventory\t%s: %s\n", inert(name), escaped(r.Inventories[name]))
	}
	if len(r.Sanctions) > 0 {
		fmt.Fprintln(w, "\nTIME\tACTION\tOPERATOR")
	}
	for _, s := range r.Sanctions {
		fmt.Fprintf(w, "%s\t%s\t%s\n", dated(s.AtUnixMs), s.Action, inert(s.Operator))
	}
	if len(r.Hands) > 0 {
		fmt.Fprintln(w, "\nFINISHED\tTABLE\tHAND\tQUEUE\tSCORE")
	}
	for _, h := range r.Hands {
		fmt.Fprintf(w, "%s\t%v\t%d\t%s\t%+d\n", dated(h.FinishedUnixMs), game.TableID(h.Table), h.Hand, h.Queue, h.Score)
	}
	if r.NextHands != 0 {
		fmt.Fprintf(w, "for older hands, add --before %d\n", r.NextHands)
	}
}

func reportsCommand(t *target) *cobra.Command {
	var list linkpb.ListReports
	cmd := calling(t, &cobra.Command{
		Use: "reports", Short: "List and resolve players' reports", Args: cobra.NoArgs,
		Long: `Lists open reports, newest first. A reported message is marked with > among the messages around it.`,
	}, link.MethodReports, func([]string) (proto.Message, error) { return &list, nil }, printReports)
	cmd.Flags().BoolVar(&list.Resolved, "resolved", false, "list resolved reports instead")
	t.playerFlag(cmd, &list.About, "list all reports about this `PLAYER`, by name or ID")
	cmd.Flags().Int64Var(&list.BeforeUnixMs, "before", 0, "show older reports, from the `CURSOR` that the previous page printed")
	cmd.MarkFlagsMutuallyExclusive("resolved", "player")

	var note string
	resolve := calling(t, &cobra.Command{
		Use: "resolve REPORT", Short: "Mark a report as resolved; this takes no action against the player", Args: cobra.ExactArgs(1),
	}, link.MethodResolve, func(args []string) (proto.Message, error) {
		return &linkpb.ResolveReport{Id: args[0], Note: note}, nil
	}, func(w io.Writer, _ *linkpb.ResolveReportReply) { fmt.Fprintln(w, "report resolved") })
	resolve.Flags().StringVar(&note, "note", "", "`TEXT` to store with the report, such as the action taken")
	cmd.AddCommand(resolve, calling(t, &cobra.Command{
		Use: "reopen REPORT", Short: "Move a resolved report back to the open ones", Args: cobra.ExactArgs(1),
	}, link.MethodResolve, func(args []string) (proto.Message, error) {
		return &linkpb.ResolveReport{Id: args[0], Reopen: true}, nil
	}, func(w io.Writer, _ *linkpb.ResolveReportReply) { fmt.Fprintln(w, "report reopened") }))
	return cmd
}

func printReports(w io.Writer, reply *linkpb.ListReportsReply) {
	if len(reply.Reports) == 0 {
		fmt.Fprintln(w, "no reports")
	}
	for _, r := range reply.Reports {
		where := r.Kind + " chat"
		switch store.CaseKind(r.Kind) {
		case store.CasePlay:
			where = fmt.Sprintf("play at table %v, hand %d", game.TableID(r.Table), r.Hand)
		case store.CaseTable:
			where = fmt.Sprintf("chat at table %v", game.TableID(r.Table))
		case store.CaseRoom:
			where = fmt.Sprintf("chat in room %06d", r.Room)
		}
		fmt.Fprintf(w, "%s  %s  %s\n  about: %s\n  by: %s\n", r.Id, dated(r.AtUnixMs), where, playerLabel(r.About, r.AboutName), playerLabel(r.By, r.ByName))
		if r.Reason != "" {
			fmt.Fprintf(w, "  reason: %s\n", inert(r.Reason))
		}
		for _, l := range r.Lines {
			mark := " "
			if l.Reported {
				mark = ">"
			}
			fmt.Fprintf(w, "  %s %s: %s\n", mark, playerLabel(l.Player, l.Name), messageText(l))
		}
		if r.ResolvedUnixMs != 0 {
			fmt.Fprintf(w, "  resolved %s  %s\n", dated(r.ResolvedUnixMs), inert(r.Resolution))
		}
		fmt.Fprintln(w)
	}
	if reply.NextUnixMs != 0 {
		fmt.Fprintf(w, "for older reports, add --before %d\n", reply.NextUnixMs)
	}
}

func clipsCommand(t *target) *cobra.Command {
	var list linkpb.ListClips
	cmd := calling(t, &cobra.Command{
		Use: "clips", Short: "List and remove players' clips", Args: cobra.NoArgs,
	}, link.MethodClips, func([]string) (proto.Message, error) { return &list, nil }, printClips)
	t.playerFlag(cmd, &list.Player, "list only the clips of this `PLAYER`, by name or ID")
	cmd.Flags().StringVar(&list.From, "from", "", "continue from the `CURSOR` that the previous page printed")
	cmd.AddCommand(calling(t, &cobra.Command{
		Use: "remove CLIP", Short: "Delete a clip", Args: cobra.ExactArgs(1),
	}, link.MethodRemoveClip, func(args []string) (proto.Message, error) {
		return &linkpb.RemoveClip{Id: args[0]}, nil
	}, func(w io.Writer, _ *linkpb.RemoveClipReply) { fmt.Fprintln(w, "clip removed") }))
	return cmd
}

func printClips(w io.Writer, r *linkpb.ListClipsReply) {
	if len(r.Clips) == 0 {
		fmt.Fprintln(w, "no clips")
		return
	}
	fmt.Fprintln(w, "ID\tUPLOADED\tSIZE\tPLAYER\tTITLE")
	for _, c := range r.Clips {
		fmt.Fprintf(w, "%s\t%s\t%.1f MB\t%s\t%s\n", inert(c.Id), dated(c.AtUnixMs), float64(c.Bytes)/1e6, inert(c.Name), inert(c.Title))
	}
	if r.Next != "" {
		fmt.Fprintf(w, "for more clips, add --from %s\n", inert(r.Next))
	}
}
