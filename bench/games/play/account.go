package play

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/charmbracelet/x/term"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// askPassword reads a password without echo. When registering, it asks twice.
func askPassword(cfg Config) (string, error) {
	ask := func(what string) (string, error) {
		fmt.Fprintf(os.Stderr, "%s %s: ", what, cfg.Account)
		password, err := term.ReadPassword(os.Stdin.Fd())
		fmt.Fprintln(os.Stderr)
		if err != nil {
			return "", fmt.Errorf("play: cannot read the password: %w", err)
		}
		return string(password), nil
	}
	password, err := ask("Password of")
	if err != nil || !cfg.Register {
		return password, err
	}
	again, err := ask("Repeat the password of")
	if err == nil && again != password {
		err = errors.New("play: the passwords do not match")
	}
	return password, err
}

// enter logs in to an account, or registers it, and returns the updated login.
func (l login) enter(ctx context.Context, cfg Config, password string) (login, error) {
	if password == "" {
		return l, errors.New("play: the password must not be empty")
	}
	access := client.Config{Addr: l.Addr, Name: cfg.Account, Password: password, Register: cfg.Register, Program: "teahouse-play", BackoffMax: time.Second, Logger: cfg.Logger}
	if cfg.Register {
		access.Guest = l.Token
	}
	c, err := client.Dial(ctx, access)
	switch game.CodeOf(err, wirepb.Code_OK) {
	case wirepb.Code_HAS_ACCOUNT, wirepb.Code_TOKEN_INVALID, wirepb.Code_TOKEN_EXPIRED, wirepb.Code_LOGGED_OUT:
		if access.Guest != "" { // the stored token is not, or no longer, a guest's
			access.Guest = ""
			c, err = client.Dial(ctx, access)
		}
	}
	if err != nil {
		return l, fmt.Errorf("play: cannot log in as %s: %w", cfg.Account, err)
	}
	defer c.Close()
	l.Name, l.Token = cfg.Account, c.Token()
	return l, nil
}
