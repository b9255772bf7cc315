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

func deleteAccountCommand(t *target) *cobra.Command {
	cmd := &cobra.Command{
		Use: "delete-account ID", Short: "Delete an account and its bots, as its owner can", Args: cobra.ExactArgs(1),
		Long: `Revokes the account's logins, resigns its correspondence matches and removes its name from all records. Use it to repeat a deletion
that a restore has undone. It cannot be reversed, so it takes a player ID and no name.`,
	}
	return calling(t, cmd, link.MethodDeleteAccount, func(args []string) (proto.Message, error) {
		player, err := strconv.ParseUint(args[0], 10, 63)
		if err != nil {
			return nil, errors.New("want a player ID; admin search finds it by name")
		}
		return &linkpb.DeleteAccount{Player: player}, nil
	}, func(w io.Writer, _ *linkpb.DeleteAccountReply) { fmt.Fprintln(w, "the account is deleted") })
}
