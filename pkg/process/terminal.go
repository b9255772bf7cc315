package process

import "time"

// ServerAnnotation is the key of a cobra annotation for a subcommand that is a server. With any value, the command outlives its terminal.
const ServerAnnotation = "server"

// terminalCloses tells the SIGHUP of a closing terminal from one that asks to reopen the log. It waits up to a second, because a
// terminal emulator may send the signal first and close the terminal afterwards.
func terminalCloses() bool {
	for range 20 {
		if !hasTerminal() {
			return true
		}
		time.Sleep(50 * time.Millisecond)
	}
	return false
}
