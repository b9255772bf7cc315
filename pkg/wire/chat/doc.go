// Package chat validates and filters players' chat messages.
//
//	words, err := chat.Parse(file)            // the blocklist, one entry per line
//	line, err := words.Line("茶 anybody?", 0) // the message as others will see it
//
// It removes characters that could affect the rest of a screen or terminal, and masks the words on a blocklist. It opens no
// files and has no global state. Packages that relay chat import it.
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

// Line builds the message that others see from either a text or an emote. Anything else is BAD_REQUEST.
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
