package edge

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"
)

func TestAGatewayWithACertificateRequiresTLS(t *testing.T) {
	for args, want := range map[string]string{
		"--listen=0.0.0.0:443":                   "required",
		"--listen=:443":                          "required",
		"--listen=:443 --tls-only=false":         "optional",
		"--listen=:443 --tls-only=auto":          "required",
		"--listen=127.0.0.1:7700":                "optional",
		"--listen=localhost:7700":                "optional",
		"--listen=[::1]:7700 --tls-only":         "required",
		"--proxy-from=127.0.0.1":                 "required",
		"--trusted-proxy=127.0.0.1":              "required",
		"--tls-client-required":                  "required",
		"--tls-client-required --tls-only=false": "refused",
	} {
		var f Flags
		fs := pflag.NewFlagSet("", pflag.ContinueOnError)
		f.Add(fs)
		if err := fs.Parse(strings.Fields(args)); err != nil {
			t.Fatal(err)
		}
		required, err := f.requiresTLS(true)
		if required != (want == "required") || (err != nil) != (want == "refused") {
			t.Errorf("%s: %v, %v; want %s", args, required, err, want)
		}
	}
	if required, _ := (&Flags{cfg: Config{Listen: ":7700"}}).requiresTLS(false); required {
		t.Error("a gateway without a certificate requires TLS")
	}
}
