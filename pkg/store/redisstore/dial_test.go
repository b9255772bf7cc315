package redisstore

import (
	"strings"
	"testing"

	"teahouse/pkg/process/daemon"
)

// remote returns an address of a local server that does not count as loopback.
func remote(addr string) string { return strings.Replace(addr, "127.0.0.1", "0.0.0.0", 1) }

func TestWhichConnectionsAreEncrypted(t *testing.T) {
	for url, want := range map[string][2]bool{ // to loopback, and beyond
		"redis://h:1":                        {false, true},
		"redis-sentinel://m@127.0.0.1:1":     {false, true},
		"redis-cluster://localhost:1":        {false, true},
		"rediss://127.0.0.1:1":               {true, true},
		"redis://h:1/2?tls=false":            {false, false},
		"redis-cluster://h:1,i:2?tls=false":  {false, false},
		"redis-sentinel://m@h:1/1?TLS=False": {false, false},
	} {
		_, d, err := parse(url)
		must(t, err)
		for i, addrs := range [][]string{
			{"127.0.0.1:1", "127.8.9.1:1", "[::1]:1", "[::ffff:127.0.0.1]:1", "LocalHost:1"},
			{"10.0.0.1:1", "[fd00::1]:1", "redis:1", "localhost.example.org:1", "127.0.0.1.example.org:1"},
		} {
			for _, addr := range addrs {
				if got := d.encrypts(addr); got != want[i] {
					t.Errorf("%s: encrypts to %s = %v", url, addr, got)
				}
			}
		}
	}
}

// A server beyond loopback gets no password in plaintext, also if a Sentinel on loopback has named it.
func TestRemoteServers(t *testing.T) {
	ctx := patient(t)
	certificate, err := daemon.NewCertificate(t.TempDir())
	must(t, err)
	plain, secure := daemon.Redis{Addr: freeAddress(t), Password: password}, daemon.Redis{Addr: freeAddress(t), Password: password, TLS: certificate}
	var monitors []string
	for name, r := range map[string]daemon.Redis{"plain": plain, "secure": secure} {
		server, err := r.Start(ctx, t.TempDir())
		must(t, err)
		t.Cleanup(server.Kill)
		monitors = append(monitors, "sentinel monitor "+name+" "+strings.Replace(remote(r.Addr), ":", " ", 1)+" 1")
	}
	sentinel := freeAddress(t)
	watcher, err := daemon.StartSentinel(ctx, t.TempDir(), sentinel, monitors...)
	must(t, err)
	t.Cleanup(watcher.Kill)

	trusting := Access{CAFile: certificate.CAFile, ServerName: "localhost"}
	for name, c := range map[string]struct {
		url    string
		access Access
		remedy string // "" = it connects
	}{
		"no TLS":                      {url: "redis://" + remote(plain.Addr), remedy: "?tls=false"},
		"no TLS behind a Sentinel":    {url: "redis-sentinel://plain@" + sentinel, remedy: "?tls=false"},
		"a Sentinel without TLS":      {url: "redis-sentinel://secure@" + remote(sentinel), remedy: "?tls=false"},
		"a cluster without TLS":       {url: "redis-cluster://" + remote(plain.Addr), remedy: "?tls=false"},
		"an unknown CA":               {url: "redis://" + remote(secure.Addr), remedy: "--redis-ca-file"},
		"plaintext by choice":         {url: "redis-sentinel://plain@" + remote(sentinel) + "?tls=false"},
		"TLS":                         {url: "redis://" + remote(secure.Addr), access: trusting},
		"TLS behind a local Sentinel": {url: "redis-sentinel://secure@" + sentinel, access: trusting},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openWith(t, Config{URL: c.url, PasswordFile: secretFile(t, password), Access: c.access})
			if c.remedy == "" {
				await(t, s, "")
				return
			}
			await(t, s, badTLS)
			if _, err := s.Mark(ctx); err == nil || !strings.Contains(err.Error(), c.remedy) {
				t.Errorf("the error does not name %s: %v", c.remedy, err)
			}
		})
	}
}
