package cli

import (
	"errors"
	"fmt"
	"io"
	"strconv"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

func messageText(l *linkpb.ReportedLine) string {
	if l.Emote != "" {
		return "[" + l.Emote + "]"
	}
	return inert(l.Text)
}

func listedNumber(text, list string) (uint64, error) {
	n, err := strconv.ParseUint(text, 10, 63)
	if err != nil || n == 0 {
		return 0, fmt.Errorf("%q is not a number from the first column of \"admin %s\"", text, list)
	}
	return n, nil
}

func messagesCommand(t *target) *cobra.Command {
	var list linkpb.ListMessages
	cmd := calling(t, &cobra.Command{
		Use: "messages", Short: "List and remove lobby messages", Args: cobra.NoArgs,
	}, link.MethodMessages, func([]string) (proto.Message, error) { return &list, nil }, printMessages)
	cmd.Flags().Uint64Var(&list.Before, "before", 0, "show the messages before this `NUMBER`")
	cmd.AddCommand(calling(t, &cobra.Command{
		Use: "remove NUMBER", Short: "Delete a lobby message", Args: cobra.ExactArgs(1),
	}, link.MethodRemoveMessages, func(args []string) (proto.Message, error) {
		number, err := listedNumber(args[0], "messages")
		return &linkpb.RemoveMessages{Number: number}, err
	}, printRemoved))
	return cmd
}

func printMessages(w io.Writer, r *linkpb.ListMessagesReply) {
	if len(r.Messages) == 0 {
		fmt.Fprintln(w, "no messages")
		return
	}
	fmt.Fprintln(w, "NUMBER\tTIME\tPLAYER\tTEXT")
	for _, l := range r.Messages {
		fmt.Fprintf(w, "%d\t%s\t%s\t%s\n", l.Number, dated(l.AtUnixMs), playerLabel(l.Player, l.Name), messageText(l))
	}
	if r.Next != 0 {
		fmt.Fprintf(w, "for older messages, add --before %d\n", r.Next)
	}
}

func printRemoved(w io.Writer, r *linkpb.RemoveMessagesReply) {
	fmt.Fprintln(w, "lobby messages removed:", r.Removed)
	if r.More {
		fmt.Fprintln(w, "the rest are being removed in the background")
	}
}

func removeMessagesCommand(t *target) *cobra.Command {
	cmd := &cobra.Command{Use: "remove-messages PLAYER", Short: "Delete all of a player's messages, except private ones", Args: cobra.ExactArgs(1)}
	return calling(t, cmd, link.MethodRemoveMessages, func(args []string) (proto.Message, error) {
		player, err := t.player(cmd.Context(), args[0])
		return &linkpb.RemoveMessages{Player: uint64(player)}, err
	}, printRemoved)
}

func removeNameCommand(t *target) *cobra.Command {
	cmd := &cobra.Command{
		Use: "remove-name PLAYER", Short: "Replace a player's name with a generated one", Args: cobra.ExactArgs(1),
		Long: `Replaces the name on leaderboards and in messages and replays. An account can still log in with the old name, and can choose another
after 24 hours.`,
	}
	return calling(t, cmd, link.MethodRemoveName, func(args []string) (proto.Message, error) {
		player, err := t.player(cmd.Context(), args[0])
		return &linkpb.RemoveName{Player: uint64(player)}, err
	}, func(w io.Writer, r *linkpb.RemoveNameReply) { fmt.Fprintln(w, "the player is now called", r.Name) })
}

func announcementsCommand(t *target) *cobra.Command {
	cmd := calling(t, &cobra.Command{
		Use: "announcements", Short: "List and remove announcements", Args: cobra.NoArgs,
	}, link.MethodAnnouncements, func([]string) (proto.Message, error) { return new(linkpb.ListAnnouncements), nil }, printAnnouncements)
	cmd.AddCommand(calling(t, &cobra.Command{
		Use: "remove ID", Short: "Delete an announcement", Args: cobra.ExactArgs(1),
	}, link.MethodRemoveAnnouncement, func(args []string) (proto.Message, error) {
		id, err := listedNumber(args[0], "announcements")
		return &linkpb.RemoveAnnouncement{Id: id}, err
	}, func(w io.Writer, _ *linkpb.RemoveAnnouncementReply) { fmt.Fprintln(w, "announcement removed") }))
	return cmd
}

func printAnnouncements(w io.Writer, r *linkpb.ListAnnouncementsReply) {
	if len(r.Announcements) == 0 {
		fmt.Fprintln(w, "no announcements")
		return
	}
	fmt.Fprintln(w, "ID\tSENT\tEXPIRES\tENGLISH\tCHINESE")
	for _, a := range r.Announcements {
		expires := "never"
		if a.UntilUnixMs != 0 {
			expires = dated(a.UntilUnixMs)
		}
		fmt.Fprintf(w, "%d\t%s\t%s\t%s\t%s\n", a.Id, dated(a.AtUnixMs), expires, inert(a.En), inert(a.Zh))
	}
}

func publicChatCommand(t *target) *cobra.Command {
	var want linkpb.PublicChat
	cmd := &cobra.Command{
		Use: "public-chat [everyone|established|accounts]", Short: "Show or limit which players may post to public chat", Args: cobra.MaximumNArgs(1),
		Long: `Applies to the lobby and to spectator chat. "established" admits accounts, and guests who have finished enough rated hands.`,
	}
	cmd.Flags().Uint32Var(&want.Hands, "hands", 0, "`NUMBER` of hands that make a guest established (default 5)")
	return calling(t, cmd, link.MethodPublicChat, func(args []string) (proto.Message, error) {
		if cmd.Flags().Changed("hands") && want.Hands == 0 {
			return nil, errors.New(`--hands: want at least 1; "everyone" admits all guests`)
		}
		if len(args) > 0 {
			want.Allow = args[0]
		}
		return &want, nil
	}, func(w io.Writer, r *linkpb.PublicChat) {
		fmt.Fprintln(w, "public chat:", r.Allow)
		if r.Hands != 0 {
			fmt.Fprintln(w, "hands that a guest needs:", r.Hands)
		}
	})
}
