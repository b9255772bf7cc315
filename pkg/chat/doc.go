// Package chat says what players may say to each other, wherever they do.
//
//	words, err := chat.Parse(file)                 // hidden words, a line each
//	line, err := words.Line("茶 anybody?", 0)       // as all will see it
//
// Texts are cleaned of what would change more than their own room on a screen or a terminal, and words of a list are hidden. It is pure: it
// reads no file, keeps nothing, and knows neither players nor places. Whoever passes words on imports it.
package chat

import (
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// seals are the emotes' characters, by number.
var seals = [...]string{
	wirepb.ChatLine_PRAISE: "妙", wirepb.ChatLine_THANKS: "谢", wirepb.ChatLine_HURRY: "急",
	wirepb.ChatLine_TEA: "茶", wirepb.ChatLine_LAUGH: "笑", wirepb.ChatLine_PITY: "憾",
}

// Seal is the character of an emote, "" for none.
func Seal(e wirepb.ChatLine_Emote) string {
	if e < 0 || int(e) >= len(seals) {
		return ""
	}
	return seals[e]
}

// Line returns what others see of a text, or an emote without one. Anything else is BAD_REQUEST.
func (w *Words) Line(text string, emote wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
	switch {
	case emote == wirepb.ChatLine_EMOTE_UNSPECIFIED:
		clean, err := Clean(text)
		if err != nil {
			return nil, err
		}
		return &wirepb.ChatLine{Text: w.Hide(clean)}, nil
	case text != "" || Seal(emote) == "":
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "a message must be a text or a known emote")
	}
	return &wirepb.ChatLine{Emote: emote}, nil
}
