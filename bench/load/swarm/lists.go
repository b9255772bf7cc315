package swarm

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Limits of the lists that ParseStages and ParseMix accept.
const (
	maxEntries           = 100
	maxStagePlayers      = 1_000_000
	maxStageLength       = 1000 * time.Hour
	minWeight, maxWeight = 1e-6, 1e6
)

// Stage changes the number of players linearly, from that of the previous stage, or from 0.
type Stage struct {
	Length  time.Duration // 0 = a jump
	Players int           // at its end
}

// ParseStages reads a list such as "1m:500,5m:500,30s:3000,2m:0".
func ParseStages(text string) ([]Stage, error) {
	stages, err := parseList(text, "stage", parseStage)
	if err != nil {
		return nil, fmt.Errorf("%w; want DURATION:PLAYERS for each stage, such as 1m:500,5m:500,2m:0", err)
	}
	from := 0
	for _, stage := range stages {
		if stage.Length > 0 && from+stage.Players > 0 {
			return stages, nil
		}
		from = stage.Players
	}
	return nil, errors.New("no stage has both players and a duration")
}

func parseStage(entry string) (Stage, error) {
	duration, count, found := strings.Cut(entry, ":")
	if !found {
		return Stage{}, errors.New("it has no colon")
	}
	duration, count = strings.TrimSpace(duration), strings.TrimSpace(count)
	length, err := time.ParseDuration(duration)
	if err != nil || length < 0 || length > maxStageLength {
		return Stage{}, fmt.Errorf("%.40q is not a duration with a unit, from 0s to %.0fh", duration, maxStageLength.Hours())
	}
	players, err := strconv.Atoi(count)
	if err != nil || players < 0 || players > maxStagePlayers {
		return Stage{}, fmt.Errorf("%.40q is not a whole number from 0 to %d", count, maxStagePlayers)
	}
	return Stage{length, players}, nil
}

// span returns the total length of some stages, and their highest number of players.
func span(stages []Stage) (length time.Duration, peak int) {
	for _, stage := range stages {
		length += stage.Length
		peak = max(peak, stage.Players)
	}
	return length, peak
}

// Share is the part of a swarm's players that joins one queue.
type Share struct {
	Queue  string // QUEUE/MODE, or QUEUE for its first mode
	Weight float64
}

// ParseMix reads a list such as "standard/xuezhan:3,quiz:1".
func ParseMix(text string) ([]Share, error) {
	mix, err := parseList(text, "entry", parseShare)
	if err != nil {
		return nil, fmt.Errorf("%w; want QUEUE[/MODE]:WEIGHT for each queue, such as bench/xuezhan:3,bench/gomoku:1", err)
	}
	for i, share := range mix {
		if slices.ContainsFunc(mix[:i], func(other Share) bool { return other.Queue == share.Queue }) {
			return nil, fmt.Errorf("%.80q is named twice", share.Queue)
		}
	}
	return mix, nil
}

func parseShare(entry string) (Share, error) {
	colon := strings.LastIndex(entry, ":")
	if colon < 0 {
		return Share{}, errors.New("it has no colon")
	}
	queue, number := strings.TrimSpace(entry[:colon]), strings.TrimSpace(entry[colon+1:])
	if queue == "" {
		return Share{}, errors.New("it names no queue")
	}
	weight, err := strconv.ParseFloat(number, 64)
	if err != nil || !(weight >= minWeight && weight <= maxWeight) {
		return Share{}, fmt.Errorf("%.40q is not a number above 0 and up to %.0f", number, maxWeight)
	}
	return Share{queue, weight}, nil
}

// parseList reads the comma-separated entries of text. noun is what an error calls an entry.
func parseList[T any](text, noun string, parse func(string) (T, error)) (all []T, err error) {
	if at := strings.IndexAny(text, "，：；;"); at >= 0 {
		return nil, fmt.Errorf("%.1q is neither an ASCII comma nor a colon", text[at:])
	}
	entries := strings.Split(text, ",")
	if len(entries) > maxEntries {
		return nil, fmt.Errorf("the list has more than %d entries", maxEntries)
	}
	for i, entry := range entries {
		if strings.TrimSpace(entry) == "" {
			return nil, fmt.Errorf("%s %d is empty", noun, i+1)
		}
		value, err := parse(entry)
		if err != nil {
			return nil, fmt.Errorf("%s %d, %.80q: %w", noun, i+1, entry, err)
		}
		all = append(all, value)
	}
	return all, nil
}
