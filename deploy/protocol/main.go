// Program protocol writes the protocol's reference and its test vectors for whoever writes a client in
// any language:
//
//	buf build --config deploy/tools/buf.yaml -o protocol.binpb
//	go run ./deploy/protocol --descriptors protocol.binpb
//
// What it writes follows from the .proto files (structure, options, comments), from the documentation
// of pkg/wire (framing, flow, limits, versions), from the texts beside this file (what a client must
// do) and from the examples in it, which are encoded as a client would. It writes pkg/wire/PROTOCOL.md, the pages in pkg/wire/protocol,
// frames.json, messages.json and fair.json in pkg/wire/vectors, and gateway/httpapi/openapi.json below --root, and nothing else; the clients' scripts
// in pkg/wire/vectors/client are written by hand. deploy/tools/generate.sh runs it.
//
// A definition that lacks what the reference has to say is refused, with the place.
package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"teahouse/pkg/wire/vectors"
)

func main() {
	root := flag.String("root", ".", "top of the source tree")
	descriptors := flag.String("descriptors", "", "FileDescriptorSet with source info, as `buf build -o` writes it")
	flag.Parse()
	if err := run(*root, *descriptors); err != nil {
		fmt.Fprintln(os.Stderr, "protocol:", err)
		os.Exit(1)
	}
}

func run(root, descriptors string) error {
	raw, err := os.ReadFile(descriptors)
	if err != nil {
		return err
	}
	p, err := readProtocol(raw)
	if err != nil {
		return err
	}
	frames, err := p.frames()
	if err != nil {
		return err
	}
	messages, err := p.samples()
	if err != nil {
		return err
	}
	scripts, err := vectors.ReadScripts(filepath.Join(root, "pkg/wire/vectors/client"))
	if err != nil {
		return err
	}
	pages, err := p.reference(root, frames, scripts)
	if err != nil {
		return err
	}
	api, err := p.openAPI()
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(root, "gateway/httpapi/openapi.json"), api, 0o644); err != nil {
		return err
	}
	dir := filepath.Join(root, "pkg/wire")
	if err := writePages(dir, pages); err != nil {
		return err
	}
	if err := vectors.Write(filepath.Join(dir, "vectors/frames.json"), frames); err != nil {
		return err
	}
	if err := vectors.Write(filepath.Join(dir, "vectors/messages.json"), messages); err != nil {
		return err
	}
	return vectors.Write(filepath.Join(dir, "vectors/fair.json"), fairHands())
}

// writePages replaces the whole reference, so that a renamed page leaves no stale file.
func writePages(dir string, pages map[string]string) error {
	if err := os.RemoveAll(filepath.Join(dir, referenceDir)); err != nil {
		return err
	}
	if err := os.Mkdir(filepath.Join(dir, referenceDir), 0o755); err != nil {
		return err
	}
	for name, text := range pages {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}
