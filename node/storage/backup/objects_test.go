package backup

import (
	"context"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/minio/minio-go/v7"

	"teahouse/pkg/store/blobstore"
)

func TestAttemptsOutlastHalfAMinuteOfRefusals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		recovers := time.Now().Add(30 * time.Second)
		o, err := Archive{}.each(t.Context(), make([][32]byte, 1), func(context.Context, Archive, blobstore.ID) (bool, error) {
			if time.Now().Before(recovers) {
				return false, minio.ErrorResponse{StatusCode: http.StatusServiceUnavailable, Code: "SlowDown"}
			}
			return true, nil
		})
		if err != nil || o.why != nil {
			t.Error(err, o.why)
		}
	})
}
