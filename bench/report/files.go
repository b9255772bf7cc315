package report

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// WriteJSON writes v to file, as WriteFile does.
func WriteJSON(file string, v any) error {
	if file == "" {
		return nil
	}
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	return WriteFile(file, append(text, '\n'))
}

// WriteFile writes a result to file; an empty name writes nothing. If that fails, as on a full disk, it keeps the result in a
// temporary file or else prints it on standard error, and the error says which.
func WriteFile(file string, result []byte) error {
	if file == "" {
		return nil
	}
	err := os.WriteFile(file, result, 0o644)
	if err == nil {
		return nil
	}
	spare, failed := os.CreateTemp("", "bench-*"+filepath.Ext(file))
	if failed == nil {
		_, failed = spare.Write(result)
		if errors.Join(failed, spare.Close()) == nil {
			return fmt.Errorf("%w; the result is in %s instead", err, spare.Name())
		}
		os.Remove(spare.Name())
	}
	os.Stderr.Write(result)
	return fmt.Errorf("%w; the result is printed above instead", err)
}
