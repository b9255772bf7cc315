package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"teahouse/deploy/cluster"
	"teahouse/gateway/front/certs"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process"
	"teahouse/pkg/process/status"
	"teahouse/registry/connect"
)

func keygenCommand() *cobra.Command {
	var dir, id string
	var nodes, gateways int
	var missing, adminToken bool
	cmd := &cobra.Command{
		Use: "keygen --dir DIR", Short: "Create the keys and certificates of a new cluster", Args: process.NoArgs,
		Long: `Creates the cluster's certificate authority, a certificate for each process, the key pair for session tokens, the TLS
session ticket keys, and the tokens for the embedded registry and the status endpoints. It never overwrites a file.
Give each process its own certificate directory, and keep the authority's file private.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			keys, err := cluster.MakeKeys(dir, id)
			exists := missing && errors.Is(err, os.ErrExist)
			if err != nil && !exists {
				return err
			}
			if adminToken {
				if err := status.MakeToken(keys.Operators()); err != nil && !errors.Is(err, os.ErrExist) {
					return err
				}
			}
			if exists {
				return nil
			}
			if err := certs.AddTicketKey(keys.Tickets()); err != nil {
				return err
			}
			out := cmd.OutOrStdout()
			issue := func(role, name, what string) {
				if err == nil {
					err = keys.Issue(role, name, peer.Life)
				}
				if err == nil {
					_, err = fmt.Fprintf(out, "%s  %s\n", keys.Certs(name), what)
				}
			}
			for i := range nodes {
				issue(peer.RoleNode, fmt.Sprintf("node-%d", i+1), "--certs of a node")
			}
			for i := range gateways {
				issue(peer.RoleGateway, fmt.Sprintf("gateway-%d", i+1), "--certs of a gateway")
			}
			issue(peer.RoleRegistry, "registry", "--certs of the registry")
			issue(peer.RoleAdmin, "operator", "--admin-cert of a gateway")
			if err != nil {
				return err
			}
			_, err = fmt.Fprintf(out, "%s  --token-key-file of nodes\n%s  --token-public-file of gateways\n%s  --registry-token-file of both, --token-file of the registry\n%s  --status-token-file, required for status endpoints beyond loopback\n%s  --tls-tickets of gateways that serve TLS\n%s  the certificate authority: keep it safe\n",
				keys.Token(), keys.TokenPublic(), keys.Registry(), keys.Status(), keys.Tickets(), filepath.Join(dir, peer.AuthorityFile))
			return err
		},
	}
	cmd.Flags().StringVar(&dir, "dir", "", "output `DIR`, created if missing (required)")
	cmd.Flags().StringVar(&id, "cluster", "", "`ID` of an existing cluster (default: a new ID)")
	cmd.Flags().IntVar(&nodes, "nodes", 3, "number of nodes, named node-1, node-2 and so on")
	cmd.Flags().IntVar(&gateways, "gateways", 1, "number of gateways, named gateway-1 and so on")
	cmd.Flags().BoolVar(&missing, "if-missing", false, "succeed without changes if DIR already has a cluster's keys")
	cmd.Flags().BoolVar(&adminToken, "admin-token", false, "also create admin.token, for a gateway's --admin-token-file; with --if-missing, add it to existing keys")
	cmd.MarkFlagRequired("dir")
	return cmd
}

func certificateCommand() *cobra.Command {
	var dir string
	var days int
	cmd := &cobra.Command{
		Use: "certificate --dir DIR ROLE/NAME", Short: "Issue or renew the certificate of one process", Args: cobra.ExactArgs(1),
		Long: `Issues a certificate signed by the authority from keygen, for a new process or to replace an existing one. A running
process loads it without dropping connections. Roles: node, gateway, registry, admin, bench.`,
		Example: "  local certificate --dir keys gateway/gateway-2",
		RunE: func(cmd *cobra.Command, args []string) error {
			role, name, _ := strings.Cut(args[0], "/")
			if days < 1 {
				return fmt.Errorf("--days %d: must be at least 1", days)
			}
			keys := cluster.Keys(dir)
			if err := keys.Issue(role, name, time.Duration(days)*24*time.Hour); err != nil {
				return err
			}
			_, err := fmt.Fprintln(cmd.OutOrStdout(), keys.Certs(name))
			return err
		},
	}
	cmd.Flags().StringVar(&dir, "dir", "", "`DIR` created by keygen (required)")
	cmd.Flags().IntVar(&days, "days", int(peer.Life/(24*time.Hour)), "validity in `DAYS`")
	cmd.MarkFlagRequired("dir")
	return cmd
}

func issuerCommand() *cobra.Command {
	var dir string
	cmd := &cobra.Command{
		Use: "issuer --dir DIR", Short: "Create the issuer and the join tokens of an existing cluster", Args: process.NoArgs,
		Long: `Adds issuer.pem, node.token and gateway.token to a directory that has the cluster's authority.pem. Nodes that hold the issuer
let other processes join with those tokens. To replace an issuer, first move the old issuer.pem out of the directory.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			keys := enroll.Keys(dir)
			if keys.HasIssuer() {
				return fmt.Errorf("%s already has %s; to replace it, move that file away first", dir, peer.IssuerFile)
			}
			if err := keys.AddIssuer(); err != nil {
				return err
			}
			_, err := fmt.Fprintf(cmd.OutOrStdout(), "%s  for --keys of nodes\n%s  --join-token-file of nodes\n%s  --join-token-file of gateways\n",
				filepath.Join(dir, peer.IssuerFile), keys.Token(peer.RoleNode), keys.Token(peer.RoleGateway))
			return err
		},
	}
	cmd.Flags().StringVar(&dir, "dir", "", "`DIR` created by keygen or by teahouse-node --init (required)")
	cmd.MarkFlagRequired("dir")
	return cmd
}

func provisionCommand() *cobra.Command {
	var from, to string
	cmd := &cobra.Command{
		Use: "provision --from DIR --to DIR ROLE/NAME", Short: "Fill a directory with the credentials of one process", Args: cobra.ExactArgs(1),
		Long: `--from holds the output of keygen and any other files, such as the database DSN. --to receives a new certificate and
private copies of those files, except the authority, the issuer and the join tokens. Only nodes get the session signing
key and files named "db.*"; only gateways get tls.tickets, and only admin gets admin.token. Run it again before the
certificate expires, within two years.`,
		Example: "  local provision --from /root/teahouse --to /etc/teahouse/node-1 node/node-1",
		RunE: func(cmd *cobra.Command, args []string) error {
			role, name, _ := strings.Cut(args[0], "/")
			return cluster.Keys(from).Provision(to, role, name, peer.Life)
		},
	}
	cmd.Flags().StringVar(&from, "from", "", "`DIR` with the cluster's secrets (required)")
	cmd.Flags().StringVar(&to, "to", "", "`DIR` for the process's own files, created if missing (required)")
	cmd.MarkFlagRequired("from")
	cmd.MarkFlagRequired("to")
	return cmd
}

func readyCommand() *cobra.Command {
	return &cobra.Command{
		Use: "ready HOST:PORT", Short: "Check whether a node or gateway is ready", Args: cobra.ExactArgs(1),
		Long:    "Requests /readyz at a status address and fails unless the process is ready. For health checks in images without curl.",
		Example: "  local ready 127.0.0.1:7780",
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := context.WithTimeout(cmd.Context(), 3*time.Second)
			defer cancel()
			req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+args[0]+"/readyz", nil)
			if err != nil {
				return err
			}
			r, err := http.DefaultClient.Do(req)
			if err != nil {
				return err
			}
			defer r.Body.Close()
			said, err := io.ReadAll(io.LimitReader(r.Body, 4096))
			if err == nil && r.StatusCode != http.StatusOK {
				err = fmt.Errorf("%s: %s", r.Status, said)
			}
			return err
		},
	}
}

func ticketsCommand() *cobra.Command {
	return &cobra.Command{
		Use: "tickets FILE", Short: "Create or rotate TLS session ticket keys", Args: cobra.ExactArgs(1),
		Long: `Gateways that share this file through --tls-tickets let clients resume TLS sessions at any of them. Each call adds a key
for new tickets and keeps the last three; gateways reload the file automatically. Rotate about once a day and copy the
file to every gateway, because a leaked key exposes the TLS 1.2 sessions that used it. Each line is 32 random bytes in
base64, as from "openssl rand -base64 32"; the last line is the newest.`,
		RunE: func(_ *cobra.Command, args []string) error { return certs.AddTicketKey(args[0]) },
	}
}

// revokeCommand replaces a certificate that may have leaked.
func revokeCommand(state *string) *cobra.Command {
	return &cobra.Command{
		Use: "revoke NAME", Short: "Replace a process's certificate and revoke the old one", Args: cobra.ExactArgs(1),
		Long: `Use this when a certificate may have leaked. The process loads the new certificate and reconnects; the whole cluster
rejects the old one.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			now, err := running(cmd.Context(), *state)
			if err != nil {
				return err
			}
			return confirm(cmd, now.Revoke(cmd.Context(), args[0]), args[0]+" has a new certificate, and the old one is revoked")
		},
	}
}

func registryCommand(p *process.Process) *cobra.Command {
	var cfg connect.Config
	var certs, keys string
	var page status.Config
	cmd := &cobra.Command{
		Use: "registry (--certs DIR | --keys DIR) --token-file FILE", Short: "Run only the embedded registry", Args: process.NoArgs,
		Long: `Runs the service registry that nodes and gateways use with --registry teahouse://HOST:PORT. Only the cluster's processes
can read it, and each may register only itself. It stores nothing on disk: after a restart all processes register again
within seconds, and play continues meanwhile.`,
		Annotations: map[string]string{process.ServerAnnotation: "registry"},
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			process.SetMemory()
			process.WatchMemory(cmd.Context(), p.Logger())
			cfg.Logger = p.Logger()
			if cfg.Credentials, err = registryCredentials(certs, keys, cfg.Logger); err != nil {
				return err
			}
			server, err := connect.Listen(cfg)
			if err != nil {
				return err
			}
			return cluster.RunRegistry(cmd.Context(), server, page, p.Logger(), func(a map[string]string) {
				p.Logger().Info("the registry is open", "addr", connect.Scheme+server.Addr(), "status", a["status"])
			})
		},
	}
	cmd.Flags().StringVar(&cfg.Addr, "listen", connect.DefaultListen, "`HOST:PORT` to listen on")
	cmd.Flags().StringVar(&certs, "certs", "", "`DIR` with the registry's certificate: tls.crt, tls.key, ca.crt")
	cmd.Flags().StringVar(&keys, "keys", "", "`DIR` with the cluster's issuer.pem, from which the registry issues and renews its own certificate")
	cmd.Flags().StringVar(&cfg.TokenFile, "token-file", "", "`FILE` with the registry's token, mode 0600 (required)")
	cmd.Flags().BoolVar(&cfg.Insecure, "insecure-peers", false, "turn off mutual TLS, as nodes and gateways must too; only for benchmarks on one machine")
	page.AddFlags(cmd.Flags())
	cmd.MarkFlagsOneRequired("certs", "keys")
	cmd.MarkFlagsMutuallyExclusive("certs", "keys")
	cmd.MarkFlagRequired("token-file")
	return cmd
}

// registryCredentials returns the certificate in the directory certs, or else one from the issuer in the directory keys.
func registryCredentials(certs, keys string, log *slog.Logger) (*peer.Credentials, error) {
	if keys == "" {
		return peer.Load(certs, log)
	}
	issuer, err := peer.LoadIssuer(keys)
	if err != nil {
		return nil, err
	}
	return issuer.Credentials(peer.RoleRegistry, "registry", log)
}
