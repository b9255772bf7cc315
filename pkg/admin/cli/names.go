package cli

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/text/unicode/norm"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// player resolves a PLAYER argument. Digits are always an ID, so that a name equal to another player's ID cannot redirect a command.
// Anything else must be the whole name of exactly one player, ignoring case.
func (t *target) player(ctx context.Context, text string) (game.PlayerID, error) {
	name := strings.Join(strings.Fields(norm.NFC.String(text)), " ")
	if strings.Trim(name, "0123456789") == "" {
		id, err := strconv.ParseUint(name, 10, 64)
		if err != nil || id == 0 {
			return 0, fmt.Errorf("%q is not a player ID or name", text)
		}
		return game.PlayerID(id), nil
	}
	cluster, err := t.open(ctx)
	if err != nil {
		return 0, err
	}
	var found linkpb.SearchReply // lists exact matches before prefix matches
	if err := cluster.Ask(ctx, link.MethodSearch, &linkpb.Search{Query: name}, &found); err != nil {
		return 0, fmt.Errorf("looking up player %q: %w", text, err)
	}
	var exact []*linkpb.PlayerMatch
	for _, p := range found.Players {
		if strings.EqualFold(p.Name, name) {
			exact = append(exact, p)
		}
	}
	switch {
	case len(exact) == 1:
		return game.PlayerID(exact[0].Player), nil
	case len(exact) > 1:
		return 0, fmt.Errorf("several players are named %q; give an ID:%s", text, candidates(exact))
	case len(found.Players) > 0:
		return 0, fmt.Errorf("no player is named %q; similar names:%s", text, candidates(found.Players))
	}
	return 0, fmt.Errorf("no player is named %q", text)
}

func candidates(players []*linkpb.PlayerMatch) string {
	var list strings.Builder
	for _, p := range players {
		fmt.Fprintf(&list, "\n  %s, %s", playerLabel(p.Player, p.Name), playerStatus(p))
	}
	return list.String()
}

// playerFlag adds --player to cmd and resolves it into id before cmd runs. Without the flag, or with 0, id stays 0.
func (t *target) playerFlag(cmd *cobra.Command, id *uint64, usage string) {
	text := cmd.Flags().String("player", "", usage)
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) error {
		if !cmd.Flags().Changed("player") || *text == "0" {
			return nil
		}
		player, err := t.player(cmd.Context(), *text)
		*id = uint64(player)
		return err
	}
}
