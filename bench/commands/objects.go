package commands

import (
	"errors"
	"os"

	"github.com/spf13/cobra"

	"teahouse/bench/load/objects"
	"teahouse/bench/report"
)

func objectsCommand() *cobra.Command {
	var cfg objects.Config
	var file string
	cmd := &cobra.Command{
		Use: "objects", Short: "Measure S3 object throughput against a plain file server", Args: cobra.NoArgs,
		Long: `Starts a cluster, uploads one large object and many small ones with an S3 client, and downloads them again. For comparison,
the client alternates with downloads of the same large file from an in-process net/http server.`,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if cfg.Executable, err = os.Executable(); err != nil {
				return err
			}
			r, err := objects.Run(cmd.Context(), cfg)
			if len(r.Get) > 0 {
				err = errors.Join(err, r.Print(cmd.OutOrStdout()), report.WriteJSON(file, r))
			}
			return err
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&cfg.Nodes, "nodes", 3, "nodes")
	flags.Int64Var(&cfg.Size, "size", 1e9, "size of the large object in `BYTES`")
	flags.IntVar(&cfg.Rounds, "rounds", 5, "number of downloads of the large object, and of the file")
	flags.IntVar(&cfg.Small, "small", 1000, "number of small objects")
	flags.IntVar(&cfg.SmallSize, "small-size", 10_000, "size of each small object in `BYTES`")
	flags.IntVar(&cfg.Workers, "workers", 8, "concurrent uploads or downloads")
	flags.BoolVar(&cfg.Repair, "repair", false, "finally wipe a node's disk and time the repair of its objects; requires three nodes")
	flags.StringVar(&file, "json", "", "write the result to this file as JSON")
	return cmd
}
