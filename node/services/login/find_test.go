package login

import (
	"testing"
	"unicode"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestCaseMakesNoOtherName(t *testing.T) {
	for r := range rune(0x2000) {
		if unicode.IsLetter(r) && (keyOf(string(r)) != keyOf(string(unicode.ToUpper(r))) || keyOf(string(r)) != keyOf(string(unicode.ToLower(r)))) {
			t.Errorf("%c has another key in another case", r)
		}
	}
	w := newWorld(t)
	for name, others := range map[string][]string{"Вова": {"вова", "ВОВА"}, "Νίκος": {"ΝΊΚΟΣ"}, "Bob": {"Вob"}, "Тom": {"tom"}} { // В and Т are Cyrillic
		w.enter("auth.register", register(name), 0)
		for _, other := range others {
			if code := w.call("auth.register", nil, 0, &wirepb.RegisterRequest{Name: other, Password: "another one"}, nil); code != wirepb.Code_NAME_TAKEN {
				t.Errorf("%s beside %s: %v", other, name, code)
			}
		}
	}
	id := game.PlayerID(w.enter("auth.login", &wirepb.LoginRequest{Name: "вОВА", Password: secret}, 0).Player)
	older := w.db.all[id]
	older.Key, older.Look = older.Look, ""
	w.db.all[id] = older
	for _, name := range []string{"Вова", "ВОвА"} {
		w.enter("auth.login", &wirepb.LoginRequest{Name: name, Password: secret}, 0)
	}
}

func TestBotsAreFound(t *testing.T) {
	w := newWorld(t)
	w.call("bot.make", w.enter("auth.register", register("Ann"), 1), 1, &wirepb.MakeBotRequest{Name: "deep"}, nil)
	if id, err := w.s.Find(t.Context(), "Bot-Deep"); err != nil || w.db.all[id].Name != "bot-deep" {
		t.Errorf("player %d, %v", id, err)
	}
}
