package login

import (
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

func TestSettings(t *testing.T) {
	w := newWorld(t)
	old := w.enter("auth.register", register("Ann"), 1)
	in := w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: secret, Device: "phone"}, 1)
	out := new(wirepb.SettingsReply)
	if code := w.call("account.settings", in, 0, &wirepb.SettingsRequest{}, out); code != wirepb.Code_OK {
		t.Fatal(code)
	}
	want := &wirepb.SettingsReply{Name: "Ann", CreatedUnix: w.now.Unix(), Devices: []*wirepb.Device{
		{Id: in.Epoch, Name: "phone", SinceUnix: w.now.Unix(), Here: true},
		{Id: old.Epoch, Name: "Chrome on [31mLinux", SinceUnix: w.now.Unix()},
	}}
	if !proto.Equal(out, want) {
		t.Errorf("%v, want %v", out, want)
	}
	if code := w.call("account.signout", in, 0, &wirepb.SignOutRequest{Device: 1}, nil); code != wirepb.Code_NOT_FOUND {
		t.Errorf("an unknown device: %v", code)
	}
	if code := w.call("account.signout", in, 0, &wirepb.SignOutRequest{Device: old.Epoch}, nil); code != wirepb.Code_OK || len(w.sessions) != 1 {
		t.Errorf("%v, %v", code, w.sessions)
	}
	w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: secret}, 1)
	if code := w.call("account.signout", in, 0, &wirepb.SignOutRequest{}, nil); code != wirepb.Code_OK || len(w.sessions) != 1 || w.sessions[in.Epoch] == "" {
		t.Errorf("all others: %v, %v", code, w.sessions)
	}
}

// The methods that change an account require its password, and refuse guests.
func TestWhoMayChangeAnAccount(t *testing.T) {
	for method, with := range map[string]func(password string) proto.Message{
		"account.rename":   func(p string) proto.Message { return &wirepb.RenameRequest{Name: "Bo", Password: p} },
		"account.password": func(p string) proto.Message { return &wirepb.PasswordRequest{Password: p, Next: "another secret"} },
		"account.codes":    func(p string) proto.Message { return &wirepb.CodesRequest{Password: p} },
		"account.delete":   func(p string) proto.Message { return &wirepb.DeleteRequest{Password: p} },
	} {
		w := newWorld(t)
		in := w.enter("auth.register", register("Ann"), 1)
		w.now = w.now.Add(renameEvery)
		for _, guess := range []string{"", "a wrong one"} {
			if code := w.call(method, in, 0, with(guess), nil); code != wirepb.Code_LOGIN_WRONG {
				t.Errorf("%s with password %q: %v", method, guess, code)
			}
		}
		if code := w.call(method, &wirepb.LoginReply{Player: 7, Epoch: 8}, 0, with(secret), nil); code != wirepb.Code_NO_ACCOUNT {
			t.Errorf("%s by a guest: %v", method, code)
		}
		if code := w.call(method, nil, 0, with(secret), nil); code != wirepb.Code_NOT_LOGGED_IN {
			t.Errorf("%s by nobody: %v", method, code)
		}
		if code := w.call(method, in, 0, with(secret), nil); code != wirepb.Code_OK {
			t.Errorf("%s: %v", method, code)
		}
	}
}

func TestPassword(t *testing.T) {
	w := newWorld(t)
	old := w.enter("auth.register", register("Ann"), 1)
	in := w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: secret}, 1)
	if code := w.call("account.password", in, 0, &wirepb.PasswordRequest{Password: secret, Next: "ann"}, nil); code != wirepb.Code_PASSWORD_WEAK {
		t.Errorf("a weak one: %v", code)
	}
	if code := w.call("account.password", in, 0, &wirepb.PasswordRequest{Password: secret, Next: "another secret"}, nil); code != wirepb.Code_OK {
		t.Fatal(code)
	}
	if _, left := w.sessions[old.Epoch]; left || w.sessions[in.Epoch] == "" {
		t.Errorf("log-ins are %v", w.sessions)
	}
	w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: "another secret"}, 1)
}

func TestRename(t *testing.T) {
	w := newWorld(t)
	in := w.enter("auth.register", register("Ann"), 1)
	w.enter("auth.register", register("Bo"), 1)
	out := new(wirepb.RenameReply)
	for _, step := range []struct {
		name  string
		later time.Duration
		want  wirepb.Code
	}{
		{"b0", 0, wirepb.Code_NAME_TAKEN}, {"a\u202eb", 0, wirepb.Code_NAME_INVALID}, {"Cy", 0, wirepb.Code_OK}, {"Cy", 0, wirepb.Code_OK},
		{"Di", renameEvery - 1, wirepb.Code_TOO_OFTEN}, {"CY", 1, wirepb.Code_OK},
	} {
		w.now = w.now.Add(step.later)
		code := w.call("account.rename", in, 0, &wirepb.RenameRequest{Name: step.name, Password: secret}, out)
		if code != step.want || code == wirepb.Code_OK && out.Name != step.name {
			t.Errorf("%+v: %v, %v", step, code, out)
		}
	}
	if back := w.enter("auth.login", &wirepb.LoginRequest{Name: "cy", Password: secret}, 1); back.Player != in.Player || back.Name != "CY" {
		t.Errorf("came back as %v", back)
	}
}

func TestDelete(t *testing.T) {
	w := newWorld(t)
	in := w.enter("auth.register", register("Ann"), 1)
	w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: secret}, 1)
	if code := w.call("account.delete", in, 0, &wirepb.DeleteRequest{Password: secret}, nil); code != wirepb.Code_OK || len(w.db.all)+len(w.sessions) != 0 {
		t.Errorf("%v; %d accounts, log-ins %v", code, len(w.db.all), w.sessions)
	}
}

func TestNames(t *testing.T) {
	for name, same := range map[string][]string{
		"Ann":    {"ann", "ANN", "  Ann ", "Аnn", "ａｎｎ"}, // one of them begins with a Cyrillic letter, one is wide
		"bob":    {"b0b", "BOB"},
		"paypal": {"раураl", "PayPaI"},
		"张三":     {"张三"},
	} {
		_, key, err := cleanName(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, other := range same {
			if _, k, err := cleanName(other); err != nil || k != key {
				t.Errorf("%q is another name than %q: %q, %q, %v", other, name, k, key, err)
			}
		}
	}
	if _, key, _ := cleanName("张三"); key == keyOf("李四") {
		t.Error("two names are one")
	}
	for _, good := range []string{"李四", "José", "Zoë_9", "ひなた", "สมชาย", "محمد", "x2", "x", "a b", "😀😀"} {
		if shown, _, err := cleanName(good); err != nil || shown != good {
			t.Errorf("%q: %q, %v", good, shown, err)
		}
	}
	for _, bad := range []string{
		"", "a\u202eb", "a\u200bb", "a\x1b[1m", "a\nb", "guest-12", "GUEST-1", "BOT-x", "admin", "Staff1", "deleted",
		"z\u0351\u0352\u0353y", string([]byte{0xff, 0xfe, 0xfd}),
	} {
		if shown, _, err := cleanName(bad); err == nil {
			t.Errorf("%q may be a name, %q", bad, shown)
		}
	}
	if !slices.Equal([]rune(cleanDevice("a\x00b\u202e")), []rune("ab")) {
		t.Error("a device's name has characters that do something")
	}
}

func FuzzCleanName(f *testing.F) {
	for _, s := range []string{"Ann", "张三", "a\u0301\u0301\u0301", "ß", "İ", "ﬀ"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, name string) {
		shown, key, err := cleanName(name)
		if err != nil {
			return
		}
		again, same, err := cleanName(shown)
		if err != nil || again != shown || same != key {
			t.Errorf("%q is %q (%q), and that %q (%q), %v", name, shown, key, again, same, err)
		}
	})
}
