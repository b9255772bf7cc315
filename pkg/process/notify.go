package process

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
)

// Notify sends a state such as READY=1 to systemd, if systemd started this process; see sd_notify(3). Errors are logged.
func (p *Process) Notify(state string) {
	if err := notify(os.Getenv("NOTIFY_SOCKET"), state); err != nil {
		p.Logger().Warn("cannot notify systemd", "state", state, "err", err)
	}
}

func notify(name, state string) error {
	if name == "" {
		return nil
	}
	if strings.HasPrefix(name, "@") {
		name = "\x00" + name[1:]
	}
	conn, err := net.DialUnix("unixgram", nil, &net.UnixAddr{Name: name, Net: "unixgram"})
	if err != nil {
		return fmt.Errorf("process: %w", err)
	}
	_, err = io.WriteString(conn, state)
	return errors.Join(err, conn.Close())
}
