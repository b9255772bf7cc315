package edge

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"teahouse/pkg/admin"
	"teahouse/pkg/process/status"
)

// defaultTokenFile returns the token file beside the operator's certificate, and creates it if it is missing. A user who can read
// that directory has an operator's rights anyway.
func defaultTokenFile(dir string, log *slog.Logger) (string, error) {
	file := filepath.Join(dir, admin.TokenFile)
	if _, err := os.Stat(file); err == nil {
		return file, nil
	}
	err := status.MakeToken(file)
	if err == nil {
		log.Info("created a token for the admin port", "file", file)
	} else if !errors.Is(err, os.ErrExist) {
		return "", fmt.Errorf("edge: the admin port requires a token, and %s cannot be created (%w); "+
			"put a token of at least 16 random characters there, mode 0600, or set --admin-token-file FILE", file, err)
	}
	return file, nil
}
