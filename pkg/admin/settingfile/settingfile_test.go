package settingfile

import (
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"syscall"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
)

func write(t *testing.T, name, text string, mode os.FileMode) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), mode); err != nil {
		t.Fatal(err)
	}
	if err := os.Chmod(name, mode); err != nil {
		t.Fatal(err)
	}
}

func TestSettingMovesWithItsFiles(t *testing.T) {
	here := t.TempDir()
	t.Chdir(here)
	write(t, "a", "A", 0o600)
	write(t, "b c", "B", 0o600)
	write(t, "ca", "CA", 0o644)
	write(t, "db.dsn", "mysql://u:p?ssl-ca=x@h/d?ssl-mode=VERIFY_CA&ssl-ca=ca&ssl-cert=&ssl-key=b+c\r\n", 0o600)
	write(t, "lite.dsn", "sqlite:t.db\n", 0o600)
	for _, c := range []struct {
		form        linkpb.Setting_Form
		given, want []string
		files       map[string]string
	}{
		{linkpb.Setting_PLAIN, []string{"a", "folder:x"}, []string{"a", "folder:x"}, nil},
		{linkpb.Setting_FILES, nil, nil, nil},
		{linkpb.Setting_FILES, []string{"a", "https://id/x=b c"}, []string{"/n/s.1", "https://id/x=/n/s.2"}, map[string]string{"/n/s.1": "A", "/n/s.2": "B"}},
		{linkpb.Setting_STORE, []string{"folder:x", "ring:", "folder:"}, []string{"folder:" + filepath.Join(here, "x"), "ring:", "folder:"}, nil},
		{linkpb.Setting_DSN, []string{"file:lite.dsn"}, []string{"sqlite:" + filepath.Join(here, "t.db")}, nil},
		{linkpb.Setting_DSN, []string{"mysql://u:p@h/d"}, []string{"file:/n/s"}, map[string]string{"/n/s": "mysql://u:p@h/d"}},
		{linkpb.Setting_DSN, []string{"file:db.dsn"}, []string{"file:/n/s"}, map[string]string{
			"/n/s.1": "CA", "/n/s.2": "B",
			"/n/s": "mysql://u:p?ssl-ca=x@h/d?ssl-mode=VERIFY_CA&ssl-ca=" + url.QueryEscape("/n/s.1") + "&ssl-cert=&ssl-key=" + url.QueryEscape("/n/s.2"),
		}},
	} {
		s, err := Read("s", c.form, true, c.given)
		if err != nil {
			t.Errorf("%q: %v", c.given, err)
			continue
		}
		values, placed := Place(s, "/n")
		var files map[string]string
		for path, content := range placed {
			if files == nil {
				files = make(map[string]string)
			}
			files[path] = string(content)
		}
		if !reflect.DeepEqual(values, c.want) || !reflect.DeepEqual(files, c.files) {
			t.Errorf("%q becomes %q with %q", c.given, values, files)
		}
	}
	if _, files := Place(&linkpb.Setting{Name: "s", Form: linkpb.Setting_FILES, Values: []string{""}}, "/n"); len(files) > 0 {
		t.Errorf("a setting without its file has %q", files)
	}
}

func TestUnusableFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "open", "oolong", 0o644)
	write(t, "large", strings.Repeat("x", MaxBytes+1), 0o644)
	write(t, "largest", strings.Repeat("x", MaxBytes), 0o644)
	if err := syscall.Mkfifo("pipe", 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		form        linkpb.Setting_Form
		secret      bool
		value, want string
	}{
		{linkpb.Setting_FILES, false, "open", ""},
		{linkpb.Setting_FILES, false, "largest", ""},
		{linkpb.Setting_FILES, true, "open", "unsafe"},
		{linkpb.Setting_FILES, false, "large", "too large"},
		{linkpb.Setting_FILES, false, "pipe", "not a regular file"},
		{linkpb.Setting_FILES, false, "none", "no such file"},
		{linkpb.Setting_DSN, true, "file:open", "unsafe"},
		{linkpb.Setting_DSN, true, "mysql://u:oolong@h/d?ssl-key=open", "unsafe"},
		{linkpb.Setting_DSN, true, "mysql://u:oolong@h/d?ssl-ca=none&ssl-cert=open", "no such file"},
		{linkpb.Setting_DSN, true, "mysql://u:oolong@h/d?ssl-ca=%zz", "invalid URL escape"},
	} {
		_, err := Read("s", c.form, c.secret, []string{c.value})
		if (err == nil) != (c.want == "") || err != nil && (!strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "oolong")) {
			t.Errorf("%s: %v, want %q", c.value, err, c.want)
		}
	}
}
