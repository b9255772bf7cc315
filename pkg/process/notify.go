package process

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
)

// Notify tells systemd about this process, if that has started it, in the words of sd_notify(3): READY=1 and so on. What goes wrong is in the log.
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
