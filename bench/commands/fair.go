package commands

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"sync"

	"github.com/spf13/cobra"

	"teahouse/bench/games/proof"
)

func fairCommand() *cobra.Command {
	var walls bool
	cmd := &cobra.Command{
		Use: "fair FILE", Short: "Verify shuffles by recomputing the walls from revealed seeds", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			in, err := os.Open(args[0])
			if err != nil {
				return err
			}
			defer in.Close()
			if err := proof.Verify(cmd.Context(), in, cmd.OutOrStdout(), walls); err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&walls, "walls", false, "print the walls in draw order")
	return cmd
}

// prover returns functions that write shuffle proofs to file and close it. With an empty file name, collect is nil.
func prover(file string) (collect func(*proof.Record), closed func(started bool) error, err error) {
	out, err := record(file, 0o666)
	if out == nil {
		return nil, out.finish, err
	}
	var mu sync.Mutex
	var failed error
	enc := json.NewEncoder(out)
	collect = func(r *proof.Record) {
		mu.Lock()
		defer mu.Unlock()
		failed = errors.Join(failed, enc.Encode(r))
	}
	return collect, func(started bool) error { return errors.Join(failed, out.finish(started)) }, nil
}
