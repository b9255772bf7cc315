package hand

import (
	"encoding/json"
	"errors"
	"fmt"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/notation"
)

type gameAnswer struct {
	ID         json.RawMessage `json:"id"`
	Offers     []any           `json:"offers"`
	Items      []itemAnswer    `json:"items"`
	Scores     [4]int          `json:"scores"`
	Status     []string        `json:"status"` // null unless the wall ran out
	NextDealer int             `json:"next_dealer"`
	Reason     string          `json:"reason"`
}

type turnOffer struct {
	Hu      bool  `json:"hu"`
	An      []int `json:"an"`
	Bu      []int `json:"bu"`
	Discard []int `json:"discard"`
}

type itemAnswer struct {
	Why    string `json:"why"`
	From   int    `json:"frm"`
	To     int    `json:"to"`
	Points int    `json:"pts"`
	Event  int    `json:"ev"`
}

func answerGame(line *textfile.Scanner) (any, error) {
	var rec notation.Game
	required := []string{"dealer", "wall", "inputs", "inputs[].i", "inputs[].s"}
	if err := line.JSON(&rec, textfile.JSONOptions{Required: required, AllowUnknown: true, RefuseTypos: true}); err != nil {
		return nil, err
	}
	if err := checkOperands(line.Bytes()); err != nil {
		return nil, err
	}
	rules, deal, err := rec.Start()
	if err != nil {
		return nil, err
	}
	h, err := mahjong.New(rules, deal)
	if err != nil {
		return nil, err
	}
	a := gameAnswer{ID: idOf(line.Bytes()), Offers: []any{}, Items: []itemAnswer{}}
	for i, in := range rec.Inputs {
		offer, err := play(h, in, i > 0 && in.Follows(rec.Inputs[i-1]))
		if err != nil {
			return nil, fmt.Errorf("input %d: %w", i, err)
		}
		a.Offers = append(a.Offers, offer)
	}
	result, ok := h.Result()
	if !ok {
		return nil, errors.New("the inputs end before the hand does")
	}
	a.Scores, a.NextDealer, a.Reason = result.Scores, result.NextDealer, result.Reason.String()
	for _, s := range result.Status {
		if s != mahjong.StatusNone {
			a.Status = append(a.Status, s.String())
		}
	}
	for _, it := range result.Items {
		a.Items = append(a.Items, itemAnswer{it.Why.String(), it.From, it.To, it.Points, it.Event})
	}
	return a, nil
}

// checkOperands refuses an input without the suit or tile that it needs, which would be read as 0.
func checkOperands(line []byte) error {
	var rec struct {
		Inputs []struct {
			I, A    string
			Suit, T *int
		}
	}
	if err := jsonint.Unmarshal(line, &rec); err != nil {
		return err
	}
	for i, in := range rec.Inputs {
		switch {
		case in.I == "void" && in.Suit == nil:
			return fmt.Errorf(`input %d: required field "suit" is missing`, i)
		case in.T == nil && (in.I == "claim" || in.A == "discard" || in.A == "an" || in.A == "bu"):
			return fmt.Errorf(`input %d: required field "t" is missing`, i)
		}
	}
	return nil
}

// play applies one input and returns what was offered to its seat: nil before play, and for a later
// answer in a window that has closed early without it.
func play(h *mahjong.Hand, in notation.Input, later bool) (any, error) {
	prompt := h.Prompt(in.Seat)
	if !in.Answers(prompt) {
		switch {
		case in.Unasked(h):
			return offerOf(mahjong.Prompt{Kind: kindOf(in), Hu: true}), nil
		case later:
			return nil, nil
		}
		return nil, fmt.Errorf("seat %d is not asked this (%s)", in.Seat, in.Kind)
	}
	c, err := in.Command()
	if err != nil {
		return nil, err
	}
	if _, err := h.Apply(c); err != nil {
		return nil, err
	}
	// A record has no clock: the least time of a window passes at once.
	if h.Holding() {
		if _, err := h.Apply(mahjong.Command{Action: mahjong.ActRelease}); err != nil {
			return nil, err
		}
	}
	return offerOf(prompt), nil
}

func kindOf(in notation.Input) mahjong.PromptKind {
	if in.Kind == "turn" {
		return mahjong.PromptTurn
	}
	return mahjong.PromptClaim
}

func offerOf(p mahjong.Prompt) any {
	switch p.Kind {
	case mahjong.PromptTurn:
		o := turnOffer{Hu: p.Hu, An: numbers(p.An), Bu: numbers(p.Bu)}
		var kinds mahjong.KindSet
		for _, t := range p.Discard {
			kinds = kinds.With(t.Kind())
		}
		o.Discard = numbers(kinds.Kinds())
		return o
	case mahjong.PromptClaim, mahjong.PromptRob:
		claims := []string{}
		for _, c := range []struct {
			offered bool
			name    string
		}{{p.Hu, "hu"}, {p.Gang, "gang"}, {p.Peng, "peng"}} {
			if c.offered {
				claims = append(claims, c.name)
			}
		}
		return claims
	}
	return nil
}
