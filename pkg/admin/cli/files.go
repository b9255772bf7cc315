package cli

import (
	"bufio"
	"cmp"
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/textfile"
)

// stream is the FILE argument for standard input or output. A command in a container cannot otherwise reach the operator's files.
const stream = "-"

// openInput opens a FILE argument, and returns its name for messages.
func openInput(cmd *cobra.Command, path string) (in io.ReadCloser, name string, err error) {
	if path != stream {
		in, err = os.Open(path)
		return in, path, err
	}
	buffered := bufio.NewReader(cmd.InOrStdin())
	if _, err := buffered.Peek(1); err == io.EOF {
		return nil, "", errors.New("standard input is empty; kubectl exec and docker exec pass it on only with -i")
	} else if err != nil {
		return nil, "", err
	}
	return io.NopCloser(buffered), "standard input", nil
}

// readText is textfile.Read for a FILE argument.
func readText(cmd *cobra.Command, path string, limit int64) (text []byte, name string, err error) {
	in, name, err := openInput(cmd, path)
	if err != nil {
		return nil, "", err
	}
	defer in.Close()
	text, err = textfile.ReadAll(name, in, limit)
	return text, name, err
}

// readPEM is textfile.ReadPEM for a FILE argument.
func readPEM(cmd *cobra.Command, path string) (text []byte, name string, err error) {
	if path != stream {
		text, err = textfile.ReadPEM(path)
		return text, path, err
	}
	text, name, err = readText(cmd, path, 1<<20)
	if err != nil {
		return nil, "", err
	}
	text, err = textfile.PEM(name, text)
	return text, name, err
}

// writeArchive fills a new, private file, which gets its name once it is complete, or writes to standard output. It returns the
// writer for the command's messages, which must not mix with the archive.
func writeArchive(cmd *cobra.Command, path string, write func(io.Writer) error) (messages io.Writer, err error) {
	if path == stream {
		if isTerminal(rawOutput(cmd)) {
			return nil, errors.New("standard output is a terminal: redirect it to a file, and use kubectl exec without -t or docker compose exec with -T")
		}
		return cmd.ErrOrStderr(), write(rawOutput(cmd))
	}
	if err := absent(path); err != nil {
		return nil, err
	}
	durable.Sweep(filepath.Dir(path), filepath.Base(path))
	var failure error
	err = durable.Put(path, 0o600, renameToNew, func(w io.Writer) error {
		failure = write(w)
		return failure
	})
	return cmd.OutOrStdout(), cmp.Or(failure, err)
}

// renameToNew renames a file unless the new name exists. A link would be atomic, but some disks for backups have no links.
func renameToNew(from, to string) error {
	if err := absent(to); err != nil {
		return err
	}
	return os.Rename(from, to)
}

func absent(path string) error {
	if _, err := os.Lstat(path); err == nil {
		return &os.PathError{Op: "open", Path: path, Err: os.ErrExist}
	}
	return nil
}

func isTerminal(w io.Writer) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	if err != nil || info.Mode()&os.ModeCharDevice == 0 {
		return false
	}
	null, err := os.Stat(os.DevNull)
	return err != nil || !os.SameFile(info, null)
}
