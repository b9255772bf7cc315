package rulebook

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"teahouse/pkg/game"
)

// Sheet is a complete rule set, arranged for display.
type Sheet struct {
	Groups []Group
	// Unknown lists the entries of the rules that the catalogue lacks, as "key: value". They come from a
	// newer version of the game, so Groups does not describe such rules fully.
	Unknown []string
}

// Group holds the options of one group, with their values.
type Group struct {
	Label game.Text
	Lines []Line
}

// Line is an option and its value.
type Line struct {
	Option  game.Option
	Value   json.RawMessage
	Default json.RawMessage // the option's default, which may depend on the other options' values
	Idle    bool            // the option has no effect, given the other options' values
}

// Differs reports whether the value is not the default.
func (l *Line) Differs() bool { return !bytes.Equal(l.Value, l.Default) }

// Read parses a complete rule set, as Game.Rules returns it. A missing option gets its default, because games omit
// options that were added later while these are off.
func Read(c game.Catalogue, rules []byte) (*Sheet, error) {
	given, err := readObject(rules)
	if err != nil {
		return nil, refused("%v", err)
	}
	values := make(map[string]json.RawMessage)
	for o := range options(c) {
		if text, ok := given[o.Key]; ok {
			if values[o.Key], err = Value(&o, text); err != nil {
				return nil, refused("option %q: %v", o.Key, err)
			}
			delete(given, o.Key)
		}
	}
	fill(c, values)
	s := &Sheet{}
	for _, g := range c.Groups {
		group := Group{Label: g.Label}
		for _, o := range g.Options {
			group.Lines = append(group.Lines, Line{
				Option: o, Value: values[o.Key], Default: defaultOf(&o, values), Idle: o.Only != nil && !holds(o.Only, values),
			})
		}
		s.Groups = append(s.Groups, group)
	}
	for _, key := range slices.Sorted(maps.Keys(given)) {
		s.Unknown = append(s.Unknown, fmt.Sprintf("%s: %s", key, given[key]))
	}
	return s, nil
}

// Write prints the rules as text: first the differences from the default, then all options by group.
func (s *Sheet) Write(w io.Writer, l game.Language) error {
	words := wordsOf(l)
	var out strings.Builder
	var differ []Line
	for _, g := range s.Groups {
		for _, line := range g.Lines {
			if line.Differs() {
				differ = append(differ, line)
			}
		}
	}
	if len(differ) == 0 && len(s.Unknown) == 0 {
		fmt.Fprintln(&out, words.allDefault)
	} else {
		fmt.Fprintln(&out, words.differs)
	}
	for _, line := range differ {
		fmt.Fprintf(&out, "  %s%s%s%s\n", line.said(l), words.open, fmt.Sprintf(words.standard, Say(&line.Option, line.Default, l)), words.close)
	}
	for _, u := range s.Unknown {
		fmt.Fprintf(&out, "  %s%s%s%s\n", u, words.open, words.unknown, words.close)
	}
	for _, g := range s.Groups {
		fmt.Fprintf(&out, "\n%s\n", g.Label.In(l))
		for _, line := range g.Lines {
			mark, idle := " ", ""
			if line.Differs() {
				mark = "*"
			}
			if line.Idle {
				idle = words.open + words.idle + words.close
			}
			fmt.Fprintf(&out, "%s %s%s\n", mark, line.said(l), idle)
		}
	}
	_, err := io.WriteString(w, out.String())
	return err
}

// said formats the option's label and value.
func (l *Line) said(lang game.Language) string {
	return l.Option.Label.In(lang) + wordsOf(lang).colon + Say(&l.Option, l.Value, lang)
}

// Say formats a value of an option for display.
func Say(o *game.Option, value json.RawMessage, l game.Language) string {
	words := wordsOf(l)
	for _, v := range o.Values {
		if bytes.Equal(v.Value, value) {
			return v.Label.In(l)
		}
	}
	switch o.Kind {
	case game.OptionBool:
		if string(value) == "true" {
			return words.yes
		}
		return words.no
	case game.OptionNumbers:
		value = bytes.ReplaceAll(bytes.Trim(value, "[]"), []byte(","), []byte(words.comma))
	}
	if unit := o.Unit.In(l); unit != "" {
		return fmt.Sprintf("%s %s", value, unit)
	}
	return string(value)
}

// words holds the phrases of one language.
type words struct {
	allDefault, differs, standard, unknown, idle  string
	yes, no, colon, comma, semicolon, open, close string
	to, list, only, or, needs, presets            string
}

func wordsOf(l game.Language) *words {
	if l == game.Chinese {
		return &words{
			allDefault: "使用默认规则。", differs: "与默认不同：", standard: "默认：%s", unknown: "未知选项", idle: "不适用",
			yes: "是", no: "否", colon: "：", comma: "、", semicolon: "；", open: "（", close: "）",
			to: "%d 到 %d", list: "%d 个数，各为 %s", only: "仅当 %s 为 %s 时起作用。", or: " 或 ", needs: "须同时给出 %s", presets: "预设",
		}
	}
	return &words{
		allDefault: "Default rules.", differs: "Changed from default:", standard: "default: %s", unknown: "unknown option", idle: "not applicable",
		yes: "yes", no: "no", colon: ": ", comma: ", ", semicolon: "; ", open: " (", close: ")",
		to: "%d to %d", list: "%d numbers, each %s", only: "Applies only if %s is %s.", or: " or ", needs: "needs %s too", presets: "Presets",
	}
}
