package teardown

import "testing"

func TestDefaultIsOffWhereUntested(t *testing.T) {
	if !byDefault("linux", "amd64") || byDefault("linux", "arm64") || byDefault("darwin", "amd64") {
		t.Error("want it on for linux/amd64 only")
	}
}
