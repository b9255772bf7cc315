// Command image builds the container image of Teahouse's programs without a container engine.
//
//	go run -C deploy/ship ./image --out teahouse.tar     # docker load -i teahouse.tar
//	go run -C deploy/ship ./image --push REGISTRY/teahouse:TAG
//
// It matches deploy/docker/Dockerfile: static binaries and the public CA certificates, no shell, and an unprivileged user.
package main

import (
	"archive/tar"
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// nobody is the unprivileged user and group ID that runs the programs and owns their data and key directories.
const nobody = 65532

var programs = []string{"node", "gateway", "bench", "deploy/local"}

func fileOf(program string) string { return "teahouse-" + filepath.Base(program) }

func main() {
	out := flag.String("out", "", "`FILE` for docker load")
	push := flag.String("push", "", "`IMAGE` with a registry to push to, using the credentials of docker login")
	arch := flag.String("arch", "amd64", "`ARCHITECTURE`: amd64 or arm64")
	top := flag.String("source", "../..", "root `DIR` of the repository")
	flag.Parse()
	if err := run(*top, *arch, *out, *push); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(top, arch, out, push string) error {
	if out == "" && push == "" {
		return errors.New("pass --out FILE or --push IMAGE")
	}
	img, err := build(top, arch)
	if err != nil {
		return err
	}
	if out != "" {
		tag, err := name.NewTag("teahouse:latest")
		if err != nil {
			return err
		}
		if err := tarball.WriteToFile(out, tag, img); err != nil {
			return err
		}
		fmt.Println(out)
	}
	if push != "" {
		ref, err := name.ParseReference(push)
		if err != nil {
			return err
		}
		if err := remote.Write(ref, img, remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
			return err
		}
		fmt.Println(ref)
	}
	return nil
}

// build compiles the programs and puts them into an image. The same source makes the same layer.
func build(top, arch string) (v1.Image, error) {
	bin, err := os.MkdirTemp("", "teahouse-image-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(bin)
	for _, program := range programs {
		cmd := exec.Command("go", "build", "-trimpath", "-o", filepath.Join(bin, fileOf(program)), "./"+program)
		cmd.Dir, cmd.Env = top, append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+arch)
		if said, err := cmd.CombinedOutput(); err != nil {
			return nil, fmt.Errorf("%s: %w\n%s", program, err, said)
		}
	}
	return assemble(bin, arch)
}

// assemble makes an image of the programs in the directory bin.
func assemble(bin, arch string) (v1.Image, error) {
	var files bytes.Buffer
	w := tar.NewWriter(&files)
	for _, dir := range []string{"bin/", "data/", "keys/", "etc/", "etc/ssl/", "etc/ssl/certs/", "tmp/"} {
		h := &tar.Header{Typeflag: tar.TypeDir, Name: dir, Mode: 0o755}
		switch dir {
		case "data/", "keys/":
			h.Uid, h.Gid = nobody, nobody
		case "tmp/":
			h.Mode = 0o1777 // an image that is based on this one may run as another user
		}
		if err := w.WriteHeader(h); err != nil {
			return nil, err
		}
	}
	for _, program := range programs {
		file := fileOf(program)
		if err := add(w, filepath.Join(bin, file), "bin/"+file, 0o755); err != nil {
			return nil, err
		}
	}
	if err := add(w, "/etc/ssl/certs/ca-certificates.crt", "etc/ssl/certs/ca-certificates.crt", 0o644); err != nil {
		return nil, err
	}
	if err := w.Close(); err != nil {
		return nil, err
	}
	layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(files.Bytes())), nil })
	if err != nil {
		return nil, err
	}
	img, err := mutate.AppendLayers(empty.Image, layer)
	if err != nil {
		return nil, err
	}
	config, err := img.ConfigFile()
	if err != nil {
		return nil, err
	}
	config = config.DeepCopy()
	config.Architecture, config.OS, config.Created = arch, "linux", v1.Time{Time: time.Unix(0, 0).UTC()}
	config.Config = v1.Config{
		User: fmt.Sprintf("%d:%d", nobody, nobody), Env: []string{"PATH=/bin"}, Cmd: []string{"/bin/teahouse-node", "--help"},
		ExposedPorts: map[string]struct{}{"7700/tcp": {}, "7701/tcp": {}},
	}
	return mutate.ConfigFile(img, config)
}

func add(w *tar.Writer, file, name string, mode int64) error {
	text, err := os.ReadFile(file)
	if err == nil {
		err = w.WriteHeader(&tar.Header{Name: name, Mode: mode, Size: int64(len(text))})
	}
	if err == nil {
		_, err = w.Write(text)
	}
	return err
}
