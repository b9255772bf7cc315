package commands

import (
	"encoding/json"
	"slices"

	"teahouse/bench/chaos"
	"teahouse/bench/load/queue"
	"teahouse/bench/report"
)

// unrecordedKey holds result.unrecorded in a result that bench report has written, because that has all of today's keys.
const unrecordedKey = "figures_unrecorded"

// swarmKeys and queueKeys name the key that each figure needs in a saved result. They list the figures for which zero is a measurement.
var (
	swarmKeys = map[string]string{
		"players_waiting": "still_waiting", "turns_lost": "prompts_auto_played", "longest_outage": "longest_outage_ms", "players_out": "outages",
		"moves_per_second": "moves_per_s", "hands": "hands_finished", "disconnects": "disconnects", "refused": "errors",
	}
	queueKeys = map[string]string{
		"players_waiting": "still_waiting", "longest_outage": "longest_outage_ms", "players_out": "outages",
		"moves_per_second": "commands_per_s", "disconnects": "disconnects", "refused": "refusals",
	}
)

// unrecorded returns the figures that a saved result lacks, such as those of a later release. keys are those of its file.
func unrecorded(raw any, keys map[string]json.RawMessage) (figures []string) {
	json.Unmarshal(keys[unrecordedKey], &figures) // usually absent
	var needs map[string]string
	switch raw.(type) {
	case report.Summary:
		needs = swarmKeys
	case queue.Summary:
		needs = queueKeys
	case chaos.Result:
		summary := keys["summary"]
		needs, keys = swarmKeys, nil
		json.Unmarshal(summary, &keys) // it has decoded as a summary
	}
	omitsZeros := isOfRelease7(keys)
	for figure, key := range needs {
		zero := omitsZeros && (key == "still_waiting" || key == "prompts_auto_played")
		if keys[key] == nil && !zero {
			figures = append(figures, figure)
		}
	}
	return figures
}

// isOfRelease7 reports whether a summary is of release 0.7.0 or later, which added a key to the timeline's points. Such a
// summary has still_waiting and prompts_auto_played only if they are not zero.
func isOfRelease7(keys map[string]json.RawMessage) bool {
	var timeline struct {
		Points []struct {
			ClusterMS *float64 `json:"cluster_wait_ms"`
		} `json:"points"`
	}
	err := json.Unmarshal(keys["timeline"], &timeline)
	return err == nil && len(timeline.Points) > 0 && timeline.Points[0].ClusterMS != nil
}

// omit records that the result lacks these figures.
func (r *result) omit(figures []string) {
	r.unrecorded = slices.Compact(slices.Sorted(slices.Values(figures)))
	for _, figure := range figures {
		delete(r.figures, figure)
	}
}
