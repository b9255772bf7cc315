package cli

import (
	"errors"
	"fmt"
	"math/big"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/cluster/peer"
)

func revokeCommand(t *target) *cobra.Command {
	var key string
	cmd := &cobra.Command{
		Use: "revoke FILE", Short: "Revoke a certificate whose key may be compromised", Args: cobra.MaximumNArgs(1),
		Long: `FILE is the tls.crt of a process, an issuer.pem that has been replaced, or - for standard input. The whole cluster rejects the
certificate from then on, with all its renewals, or all those from that issuer. This cannot be undone, so first give the process a new
certificate with "teahouse-local certificate", or let it join again.`,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			var r revocation
			switch {
			case len(args) == 1 && key == "":
				r, err = revocationOfFile(cmd, args[0])
			case len(args) == 0 && key != "":
				r, err = revocationOfKey(key)
			default:
				err = errors.New("name either a certificate's FILE or a --key")
			}
			if err != nil {
				return err
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			if err := asked.Revoke(cmd.Context(), r.serial, r.until); err != nil {
				return err
			}
			_, err = fmt.Fprintln(cmd.OutOrStdout(), r.what, "is revoked")
			return err
		},
	}
	cmd.Flags().StringVar(&key, "key", "", "in place of FILE, the `ID` of the key with which a gateway has joined, as admin audit shows it")
	return cmd
}

type revocation struct {
	serial, what string
	until        time.Time
}

func revocationOfFile(cmd *cobra.Command, file string) (r revocation, err error) {
	text, name, err := readPEM(cmd, file)
	if err != nil {
		return r, err
	}
	certs, err := peer.ParseCertificates(text)
	if err == nil {
		r.serial, r.until = peer.Revocation(certs[0])
	}
	if r.serial == "" {
		return r, fmt.Errorf("%s is not the certificate of a process; pass its tls.crt", name)
	}
	r.what = "the issuer " + r.serial
	if !certs[0].IsCA {
		r.what = fmt.Sprintf("certificate %s of %s", r.serial, certs[0].URIs[0])
	}
	return r, nil
}

// minKeyDigits tells a key's id, which has 32 digits without its leading zeros, from a token's or from a part of one.
const minKeyDigits = 26

func revocationOfKey(id string) (revocation, error) {
	n, isHex := new(big.Int).SetString(id, 16)
	if !isHex || n.Sign() < 0 || len(id) < minKeyDigits || len(id) > 32 {
		return revocation{}, errors.New("--key: want the whole id of the key, as admin audit shows it for the gateway's join")
	}
	return revocation{n.Text(16), "the key " + n.Text(16), peer.KeyRevokedUntil()}, nil
}
