package game

import (
	"encoding/json"
	"fmt"
)

// Language is a language of the texts that are shown to users.
type Language string

const (
	English Language = "en"
	Chinese Language = "zh"
)

// ParseLanguage parses a language code: en or zh.
func ParseLanguage(name string) (Language, error) {
	switch l := Language(name); l {
	case English, Chinese:
		return l, nil
	}
	return "", fmt.Errorf("game: language %q: want en or zh", name)
}

// Text is a text in every supported language. Chinese is optional, and falls back to English.
type Text struct {
	English string `json:"en"`
	Chinese string `json:"zh"`
}

func (t Text) In(l Language) string {
	if l == Chinese && t.Chinese != "" {
		return t.Chinese
	}
	return t.English
}

// Catalogue describes a game's rule options for users. Package rulebook displays rules from it, and a client
// can build a rule editor from it. It lists exactly the options that Game.Rules reads, in display order.
type Catalogue struct {
	Groups  []OptionGroup `json:"groups"`
	Presets []Preset      `json:"presets,omitempty"` // the default first
}

// OptionGroup is a group of related options.
type OptionGroup struct {
	Name    string   `json:"name"` // its id
	Label   Text     `json:"label"`
	Options []Option `json:"options"`
}

// Option is one key of a rule set. Its values are JSON, in which numbers are integers and lists contain no spaces.
type Option struct {
	Key     string          `json:"key"`
	Kind    OptionKind      `json:"kind"`
	Label   Text            `json:"label"` // a few words
	Help    Text            `json:"help"`  // one sentence
	Unit    Text            `json:"unit,omitzero"`
	Default json.RawMessage `json:"default"`
	// Defaults are conditional defaults: the first one whose If holds replaces Default. A condition may
	// refer only to an option that has no conditional defaults itself.
	Defaults []OtherDefault `json:"defaults,omitempty"`
	Range    Range          `json:"range,omitzero"`   // allowed range of a number, or of each number in a list
	Length   int            `json:"length,omitempty"` // number of items in a list
	// Values lists all values of a choice. For a number, it lists the values in Range that have a name.
	Values []OptionValue `json:"values,omitempty"`
	// Only is the condition under which the option has an effect; nil = always. The option may still be set if it does not hold.
	Only *Condition `json:"only,omitempty"`
}

// OptionKind says which values an option takes.
type OptionKind string

const (
	OptionChoice  OptionKind = "choice"  // one of Values, which are strings
	OptionBool    OptionKind = "bool"    // true or false
	OptionNumber  OptionKind = "number"  // in Range
	OptionNumbers OptionKind = "numbers" // a list of Length numbers, each in Range
)

// Range is the integers from Min to Max, inclusive.
type Range struct {
	Min int64 `json:"min"`
	Max int64 `json:"max"`
}

// OptionValue is a value of an option, with its label.
type OptionValue struct {
	Value json.RawMessage `json:"value"`
	Label Text            `json:"label"`
	// Needs lists the keys that must also be set if this value is chosen, because their defaults make no sense with it.
	Needs []string `json:"needs,omitempty"`
}

// OtherDefault is a default that depends on another option.
type OtherDefault struct {
	If      Condition       `json:"if"`
	Default json.RawMessage `json:"default"`
}

// Condition holds if the option Key has one of Values.
type Condition struct {
	Key    string            `json:"key"`
	Values []json.RawMessage `json:"values"`
}

// Preset is a named rule set.
type Preset struct {
	Name  string          `json:"name"` // its id
	Label Text            `json:"label"`
	Help  Text            `json:"help"`
	Rules json.RawMessage `json:"rules"` // overrides, for Game.Rules
}
