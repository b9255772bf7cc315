package keyfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
)

const content = "a1b2c3"

func keyWith(t *testing.T, mode fs.FileMode) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "key")
	if err := errors.Join(os.WriteFile(path, []byte(content), 0o600), os.Chmod(path, mode)); err != nil {
		t.Fatal(err)
	}
	return path
}

// refused fails the test unless err wraps ErrUnsafe, contains the path and the advice, and does not leak the file's content.
func refused(t *testing.T, err error, path, advice string) {
	t.Helper()
	if !errors.Is(err, ErrUnsafe) || !strings.Contains(err.Error(), path) || !strings.Contains(err.Error(), advice) || strings.Contains(err.Error(), content) {
		t.Errorf("%v; want a refusal of %s with %q", err, path, advice)
	}
}

// follow applies the chmod that an error suggests.
func follow(t *testing.T, err error) {
	t.Helper()
	_, advice, _ := strings.Cut(err.Error(), "chmod ")
	octal, path, _ := strings.Cut(advice, " ")
	mode, err := strconv.ParseUint(octal, 8, 9)
	if err == nil {
		err = os.Chmod(path, fs.FileMode(mode))
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestModes tries ReadPrivate and ReadPublic on every owner-readable mode, and checks that the suggested chmod fixes a refusal.
func TestModes(t *testing.T) {
	path := keyWith(t, 0o600)
	for mode := fs.FileMode(0o400); mode < 0o1000; mode++ {
		for _, kind := range []struct {
			read func(string, int64) ([]byte, error)
			safe bool
		}{{ReadPrivate, mode&0o077 == 0}, {ReadPublic, mode&0o022 == 0}} {
			if err := os.Chmod(path, mode); err != nil {
				t.Fatal(err)
			}
			got, err := kind.read(path, 100)
			if !kind.safe {
				refused(t, err, path, "chmod ")
				follow(t, err)
				got, err = kind.read(path, 100)
			}
			if err != nil || string(got) != content {
				t.Fatalf("%04o: %q, %v", mode, got, err)
			}
		}
	}
}

func TestOwners(t *testing.T) {
	const me = 1000
	for _, c := range []struct {
		owner int
		mode  fs.FileMode
		safe  bool
	}{
		{me, 0o600, true}, {me, 0o640, false},
		{0, 0o600, true}, {0, 0o440, true}, {0, 0o460, false}, {0, 0o444, false},
		{1001, 0o600, false}, {1001, 0o400, false},
	} {
		err := checkFile("/k/key", c.mode, c.owner, me, 0o077)
		if c.safe && err != nil {
			t.Errorf("%+v: %v", c, err)
		}
		if !c.safe {
			refused(t, err, "/k/key", " /k/key")
		}
	}
	for _, owner := range []int{0, 1001} {
		refused(t, checkFolder("/k", 0o700, owner, me), "/k", "chown 1000 /k")
	}
	refused(t, checkFile("/k/key", 0o440, 0, 0, 0o077), "/k/key", "chmod 400 ") // the exception for group-readable files does not apply to a root process
}

func TestOtherKinds(t *testing.T) {
	dir := t.TempDir()
	at := func(name string) string { return filepath.Join(dir, name) }
	if err := errors.Join(
		os.Mkdir(at("real"), 0o700), os.WriteFile(at("real/key"), []byte(content), 0o600),
		os.Symlink("real/key", at("link")), os.Symlink("nowhere", at("dangling")), os.Symlink("real", at("folder")),
		syscall.Mkfifo(at("pipe"), 0o600),
	); err != nil {
		t.Fatal(err)
	}
	for name, advice := range map[string]string{"link": "real/key", "dangling": "nowhere", "pipe": "regular", "real": "regular"} {
		_, err := ReadPrivate(at(name), 100)
		refused(t, err, at(name), advice)
	}
	if _, err := OpenPrivate(at("dangling"), os.O_CREATE|os.O_RDWR); !errors.Is(err, ErrUnsafe) {
		t.Errorf("a file was made where a link points: %v", err)
	}
	if got, err := ReadPrivate(at("folder/key"), int64(len(content))); err != nil || string(got) != content {
		t.Errorf("in a folder that is a link: %q, %v", got, err)
	}
	if got, err := ReadPrivate(at("real/key"), int64(len(content))-1); err == nil || got != nil || strings.Contains(err.Error(), content) {
		t.Errorf("a file that is too long: %q, %v", got, err)
	}
	if _, err := ReadPrivate(at("none"), 100); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("no file: %v", err)
	}
	if f, err := OpenPrivate(at("new"), os.O_CREATE|os.O_RDWR); err != nil {
		t.Error(err)
	} else if info, err := f.Stat(); err != nil || info.Mode() != 0o600 || f.Close() != nil {
		t.Errorf("a new file: %v, %v", info.Mode(), err)
	}
}

func TestFolder(t *testing.T) {
	dir := t.TempDir()
	mode := func(path string) fs.FileMode {
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		return info.Mode().Perm()
	}
	deep := filepath.Join(dir, "new", "data")
	if err := Folder(deep); err != nil || mode(deep) != 0o700 || mode(filepath.Dir(deep)) != 0o700 {
		t.Fatalf("a new folder: %v, %v", mode(deep), err)
	}
	for _, open := range []fs.FileMode{0o755, 0o775, 0o777, 0o720, 0o775 | fs.ModeSetgid, 0o755 | fs.ModeSticky} {
		if err := errors.Join(os.Chmod(deep, open), Folder(deep)); err != nil || mode(deep) != 0o700 {
			t.Errorf("an empty directory with mode %v: %v, %v", open, mode(deep), err)
		}
	}
	if err := os.Chmod(deep, 0o777|fs.ModeSticky); err != nil {
		t.Fatal(err)
	}
	refused(t, Folder(deep), deep, "subdirectory")
	if mode(deep) != 0o777 {
		t.Errorf("a shared directory like /tmp became %v", mode(deep))
	}

	if err := os.WriteFile(filepath.Join(deep, "log"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, open := range []fs.FileMode{0o755, 0o701, 0o775, 0o777, 0o720} {
		if err := os.Chmod(deep, open); err != nil {
			t.Fatal(err)
		}
		err := Folder(deep)
		refused(t, err, deep, "chmod 700 ")
		if mode(deep) != open {
			t.Errorf("%04o became %04o: others may rely on it", open, mode(deep))
		}
		follow(t, err)
		if err := Folder(deep); err != nil {
			t.Errorf("the advice does not help: %v", err)
		}
	}

	link := filepath.Join(dir, "link")
	if err := errors.Join(os.Symlink(deep, link), Folder(link)); err != nil {
		t.Errorf("a folder that is a link: %v", err)
	}
	if err := Folder(filepath.Join(deep, "log")); !errors.Is(err, syscall.ENOTDIR) {
		t.Errorf("a file: %v", err)
	}
}

// racedDirectory lets a test act around each change of the mode.
type racedDirectory struct {
	*os.File
	around func(chmod func() error) error
}

func (d racedDirectory) Chmod(mode fs.FileMode) error {
	return d.around(func() error { return d.File.Chmod(mode) })
}

func TestEntryAddedWhileADirectoryIsClaimed(t *testing.T) {
	add := func(dir string) error { return os.WriteFile(filepath.Join(dir, "key"), nil, 0o600) }
	crash := errors.New("crash")
	for name, c := range map[string]struct {
		around  func(dir string, chmod func() error) error
		err     error
		refusal string
	}{
		"by another user": {
			around:  func(dir string, chmod func() error) error { return errors.Join(add(dir), chmod()) },
			refusal: "(mode 0775): use a new one",
		},
		"by another user before a crash": {
			around:  func(dir string, chmod func() error) error { return errors.Join(add(dir), chmod(), crash) },
			err:     crash,
			refusal: "other users",
		},
		"by another process of the cluster": {
			around: func(dir string, chmod func() error) error { return errors.Join(chmod(), Folder(dir), add(dir)) },
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			file, err := os.Open(dir)
			if err := errors.Join(err, os.Chmod(dir, 0o775)); err != nil {
				t.Fatal(err)
			}
			defer file.Close()
			err = claimEmpty(racedDirectory{file, func(chmod func() error) error { return c.around(dir, chmod) }})
			if !errors.Is(err, c.err) {
				t.Fatalf("got %v, want %v", err, c.err)
			}
			err = Folder(dir)
			if c.refusal != "" {
				refused(t, err, dir, c.refusal)
			} else if err != nil {
				t.Error(err)
			}
		})
	}
}

// recordedDirectory reports the given owner, and records each change of the mode.
type recordedDirectory struct {
	*os.File
	owner int
	modes []fs.FileMode
}

func (d *recordedDirectory) Stat() (fs.FileInfo, error) {
	info, err := d.File.Stat()
	if err != nil {
		return nil, err
	}
	info.Sys().(*syscall.Stat_t).Uid = uint32(d.owner)
	return info, nil
}

func (d *recordedDirectory) Chmod(mode fs.FileMode) error {
	d.modes = append(d.modes, mode)
	return d.File.Chmod(mode)
}

func TestClaimChangesTheModeOnlyAsNeeded(t *testing.T) {
	me := os.Geteuid()
	for name, c := range map[string]struct {
		mode  fs.FileMode
		owner int
		want  []fs.FileMode
	}{
		"private":         {0o700, me, nil},
		"readable":        {0o755, me, []fs.FileMode{0o700}},
		"writable":        {0o775, me, []fs.FileMode{0o710, 0o700}},
		"of another user": {0o775, me + 1, nil},
	} {
		t.Run(name, func(t *testing.T) {
			file, err := os.Open(t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			defer file.Close()
			if err := file.Chmod(c.mode); err != nil {
				t.Fatal(err)
			}
			dir := &recordedDirectory{File: file, owner: c.owner}
			if err := claimEmpty(dir); err != nil {
				t.Fatal(err)
			}
			if !slices.Equal(dir.modes, c.want) {
				t.Errorf("set the modes %v, want %v", dir.modes, c.want)
			}
		})
	}
}

func TestAdviceCanBePasted(t *testing.T) {
	refused(t, checkFolder("/my data", 0o775, 1, 1), "/my data", "chmod 700 '/my data'")
}
