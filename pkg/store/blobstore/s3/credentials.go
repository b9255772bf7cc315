package s3

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio-go/v7/pkg/credentials"
)

// searchAgain is how long requests stay unsigned before the sources of credentials are searched again.
const searchAgain = 5 * time.Second

// chain looks for credentials in the environment, the shared files and the machine's role. Unlike minio-go's chain it keeps
// the errors: a source that the operator has configured must work, and an unsigned request that is refused says why it was unsigned.
// minio-go serializes calls to it.
type chain struct {
	source   credentials.Provider // nil = requests are unsigned
	searched time.Time
	fromFile credentials.Value     // the last keys without an expiry that the shared files had
	unsigned atomic.Pointer[error] // why no source had credentials
}

func (c *chain) IsExpired() bool {
	if c.source == nil {
		return time.Since(c.searched) > searchAgain
	}
	return c.source.IsExpired()
}

func (c *chain) Retrieve() (credentials.Value, error) { return c.RetrieveWithCredContext(nil) }

func (c *chain) RetrieveWithCredContext(cc *credentials.CredContext) (credentials.Value, error) {
	c.source, c.searched = nil, time.Time{}
	c.unsigned.Store(nil)
	var none credentials.Value

	env := &credentials.EnvAWS{}
	if v, _ := env.RetrieveWithCredContext(cc); v.AccessKeyID != "" && v.SecretAccessKey != "" { // EnvAWS never returns an error
		c.source = env
		return v, nil
	} else if v.AccessKeyID != "" || v.SecretAccessKey != "" {
		return none, errors.New("incomplete credentials: set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
	}

	file := &credentials.FileAWSCredentials{}
	v, inFile := file.RetrieveWithCredContext(cc)
	switch inFile = withoutContent(inFile); {
	case inFile == nil && v.AccessKeyID != "":
		c.source, c.fromFile = file, none
		if v.Expiration.IsZero() { // minio-go rereads keys without an expiry for each request
			c.fromFile = v
		}
		return v, nil
	case c.fromFile.AccessKeyID != "": // a file that is being replaced must not switch the node to another identity
		return c.fromFile, nil
	case inFile == nil:
		inFile = errors.New("the profile has no keys")
	case os.Getenv("AWS_PROFILE") != "", !errors.Is(inFile, fs.ErrNotExist) && !errors.Is(inFile, fs.ErrPermission) && !noDefault(inFile):
		return none, fmt.Errorf("cannot load credentials from the shared files (AWS_SHARED_CREDENTIALS_FILE, AWS_CONFIG_FILE, AWS_PROFILE): %w", inFile)
	}

	role, configured := &credentials.IAM{}, ""
	for _, name := range []string{"AWS_CONTAINER_CREDENTIALS_FULL_URI", "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "AWS_WEB_IDENTITY_TOKEN_FILE"} {
		if os.Getenv(name) != "" {
			configured = name
		}
	}
	if configured == "" {
		role.Endpoint = os.Getenv("AWS_EC2_METADATA_SERVICE_ENDPOINT")
	}
	inRole := errors.New("disabled by AWS_EC2_METADATA_DISABLED")
	if configured != "" || !strings.EqualFold(os.Getenv("AWS_EC2_METADATA_DISABLED"), "true") {
		if v, inRole = role.RetrieveWithCredContext(cc); inRole == nil && v.AccessKeyID != "" {
			c.source = role
			return v, nil
		} else if inRole == nil {
			inRole = errors.New("the response has no keys")
		}
	}
	if configured != "" {
		return none, fmt.Errorf("cannot get the role's credentials through %s: %w", configured, inRole)
	}

	why := fmt.Errorf("the request was unsigned because no credentials were found: AWS_ACCESS_KEY_ID is not set; shared files: %v; instance metadata: %v", inFile, inRole)
	c.unsigned.Store(&why)
	c.searched = time.Now()
	return credentials.Value{SignerType: credentials.SignatureAnonymous}, nil
}

// noDefault recognizes the errors of a machine that has no default profile, or no home directory to look in.
func noDefault(err error) bool {
	return strings.Contains(err.Error(), "does not exist") || strings.Contains(err.Error(), "is not defined")
}

// withoutContent replaces the errors of the INI parser that quote a line, which may hold a secret.
func withoutContent(err error) error {
	for _, quoting := range []string{"delimiter not found", "unclosed section", "empty key name", "missing closing key quote"} {
		if err != nil && strings.Contains(err.Error(), quoting) {
			return errors.New("a line is not valid INI: " + quoting)
		}
	}
	return err
}
