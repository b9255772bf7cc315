package s3_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/pkg/store/blobstore"
)

// isolate removes the machine's own AWS settings and disables instance metadata.
func isolate(t *testing.T) {
	for _, entry := range os.Environ() {
		if name, _, _ := strings.Cut(entry, "="); strings.HasPrefix(name, "AWS_") {
			t.Setenv(name, "")
		}
	}
	t.Setenv("HOME", t.TempDir())
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
}

func TestCredentialsAndRegion(t *testing.T) {
	// The mock refuses every S3 request and quotes its Authorization header, so the error shows how the request was signed.
	mock := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/role":
			fmt.Fprint(w, `{"AccessKeyId":"ROLE","SecretAccessKey":"s3cr3t","Expiration":"2100-01-01T00:00:00Z"}`)
		case r.URL.Query().Has("location"):
			fmt.Fprint(w, `<LocationConstraint>reported</LocationConstraint>`)
		case strings.HasPrefix(r.URL.Path, "/hands"):
			w.WriteHeader(http.StatusForbidden)
			fmt.Fprintf(w, "<Error><Code>AccessDenied</Code><Message>refused [%s]</Message></Error>", r.Header.Get("Authorization"))
		default:
			w.WriteHeader(http.StatusTeapot)
		}
	}))
	defer mock.Close()
	t.Run("rotated file", func(t *testing.T) {
		isolate(t)
		path := filepath.Join(t.TempDir(), "credentials")
		t.Setenv("AWS_SHARED_CREDENTIALS_FILE", path)
		store := open(t, "s3://hands?endpoint="+mock.URL, "")
		const half = "[default]\naws_secret_access_key=s3cr3t\n"
		for _, c := range [][2]string{{half + "aws_access_key_id=OLD", "OLD"}, {"", "OLD"}, {half, "OLD"}, {half + "aws_access_key_id=NEW", "NEW"}} {
			if err := os.WriteFile(path, []byte(c[0]), 0o600); err != nil {
				t.Fatal(err)
			}
			if _, err := store.Get(t.Context(), blobstore.ID{}, 0, -1); err == nil || !strings.Contains(err.Error(), "Credential="+c[1]) {
				t.Errorf("%q: %v", c, err)
			}
		}
	})
	const keys = "AWS_ACCESS_KEY_ID=ENV AWS_SECRET_ACCESS_KEY=s3cr3t "
	for name, c := range map[string]struct{ env, file, query, want string }{
		"reported region":    {env: keys, want: "/reported/s3/"},
		"AWS_REGION":         {env: keys + "AWS_REGION=eu-west-1 AWS_DEFAULT_REGION=other", want: "/eu-west-1/s3/"},
		"AWS_DEFAULT_REGION": {env: keys + "AWS_DEFAULT_REGION=eu-west-2", want: "/eu-west-2/s3/"},
		"region in address":  {env: keys + "AWS_REGION=other", query: "&region=eu-west-3", want: "/eu-west-3/s3/"},
		"half a pair":        {env: "AWS_ACCESS_KEY_ID=ENV", want: "set both"},
		"file":               {file: "[default]\naws_access_key_id=FILE\naws_secret_access_key=s3cr3t\n", want: "Credential=FILE/"},
		"broken file":        {file: "[default]\naws_secret_access_key s3cr3t\n", want: "not valid INI"},
		"missing profile":    {env: "AWS_PROFILE=absent", file: "[default]\n", want: "absent"},
		"role":               {env: "AWS_CONTAINER_CREDENTIALS_FULL_URI=" + mock.URL + "/role", file: "[other]\n", want: "Credential=ROLE/"},
		"refused role":       {env: "AWS_CONTAINER_CREDENTIALS_FULL_URI=" + mock.URL + "/broken", want: "AWS_CONTAINER_CREDENTIALS_FULL_URI: 418"},
		"refused metadata":   {env: "AWS_EC2_METADATA_SERVICE_ENDPOINT=" + mock.URL + " AWS_EC2_METADATA_DISABLED=false", want: "instance metadata: 418"},
		"none":               {want: "refused [] (the request was unsigned because no credentials were found"},
		"no home":            {env: "HOME=", want: "no credentials were found"},
	} {
		t.Run(name, func(t *testing.T) {
			isolate(t)
			for entry := range strings.FieldsSeq(c.env) {
				name, value, _ := strings.Cut(entry, "=")
				t.Setenv(name, value)
			}
			if c.file != "" {
				path := filepath.Join(t.TempDir(), "credentials")
				if err := os.WriteFile(path, []byte(c.file), 0o600); err != nil {
					t.Fatal(err)
				}
				t.Setenv("AWS_SHARED_CREDENTIALS_FILE", path)
			}
			_, err := open(t, "s3://hands?endpoint="+mock.URL+c.query, "").Get(t.Context(), blobstore.ID{}, 0, -1)
			if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "s3cr3t") {
				t.Errorf("got %v, want %q and no secret", err, c.want)
			}
		})
	}
}
