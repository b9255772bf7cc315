package whole

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/registry/connect"
)

// node-2 works but cannot register. node-1 and the gateway restart twice, so that they read a cache that was written while the
// registry did not list node-2. They must still find it.
func TestRestartFindsUnlistedMember(t *testing.T) {
	slow(t)
	simulate(t, 1, 3, 1, nil, func(w *world) {
		w.term("node-2")
		w.tune = func(cfg *host.Config) { cfg.Registry.Addr = connect.Scheme + w.addr("registry", linkPort+1) }
		w.start("node-2")
		w.tune = nil
		for _, name := range []string{"gateway-1", "node-1", "gateway-1", "node-1"} {
			time.Sleep(3 * time.Second)
			w.term(name)
			w.start(name)
		}
		w.rest()
		w.kill("node-3")
		w.play(func() {})
	})
}

func TestCachesForgetFormerMember(t *testing.T) {
	slow(t)
	simulate(t, 1, 4, 1, nil, func(w *world) {
		w.drain("node-4")
		for _, file := range []string{"gateway-1.json", "node-1/known-nodes.json"} {
			w.await(func() error {
				cached, err := os.ReadFile(filepath.Join(w.dir, file))
				if strings.Contains(string(cached), `"node-4"`) {
					return fmt.Errorf("%s still has node-4", file)
				}
				return err
			})
		}
	})
}
