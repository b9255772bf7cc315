package cli

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/value"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

func matchesCommand(t *target) *cobra.Command {
	req := new(linkpb.SetMatchClocks)
	return calling(t, &cobra.Command{
		Use: "matches [pause|resume|add-time TIME]", Short: "Pause all correspondence matches, or add time to them", Args: cobra.MaximumNArgs(2),
		Long: `Shows or changes the clocks of all correspondence matches, for an outage that the cluster cannot see, such as a dead uplink.
"pause" stops the clocks until "resume". "add-time" lengthens every running turn by up to 14d. Neither reopens a finished match.`,
		Example: "  admin matches pause\n  admin matches add-time 6h",
	}, link.MethodMatchClocks, func(args []string) (proto.Message, error) {
		return req, readMatchClocks(req, args)
	}, func(w io.Writer, r *linkpb.SetMatchClocksReply) {
		if req.AddMs != 0 {
			fmt.Fprintf(w, "every running turn is %v longer\n", time.Duration(req.AddMs)*time.Millisecond)
		}
		if r.Paused {
			fmt.Fprintln(w, `correspondence matches are paused until "admin matches resume"`)
		} else {
			fmt.Fprintln(w, "correspondence matches are not paused")
		}
		for _, shard := range r.UnreachableShards {
			fmt.Fprintf(w, "shard %d did not answer; it applies the change when it recovers\n", shard)
		}
	})
}

func readMatchClocks(req *linkpb.SetMatchClocks, args []string) error {
	switch {
	case len(args) == 0:
	case len(args) == 1 && args[0] == "pause":
		req.Paused = new(true)
	case len(args) == 1 && args[0] == "resume":
		req.Paused = new(false)
	case len(args) == 2 && args[0] == "add-time":
		d, err := value.Duration(args[1])
		if err != nil || d < time.Millisecond || d > game.MaxCorrespondenceTurn {
			return fmt.Errorf("add-time %.64q: want a duration such as 6h, up to 14d", args[1])
		}
		req.AddMs = uint64(d.Milliseconds())
	default:
		return errors.New("want pause, resume or add-time TIME")
	}
	return nil
}
