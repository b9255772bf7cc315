// Program protocol generates the protocol reference and test vectors, for authors of clients in any
// language:
//
//	buf build --config deploy/tools/buf.yaml -o protocol.binpb
//	go run ./deploy/protocol --descriptors protocol.binpb
//
// Its inputs are the .proto files (structure, options, comments), the documentation of pkg/wire (framing,
// flow, limits, versions), the texts in ./text (what a client must do) and the examples in this package.
// Below --root, it writes only pkg/wire/PROTOCOL.md, the pages in pkg/wire/protocol, frames.json,
// messages.json and fair.json in pkg/wire/vectors, and gateway/front/httpapi/openapi.json. The client scripts in
// pkg/wire/vectors/client are written by hand. deploy/tools/generate.sh runs this program.
//
// It fails, naming the place, if a definition lacks a comment or option that the reference needs.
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
	if err := os.WriteFile(filepath.Join(root, "gateway/front/httpapi/openapi.json"), api, 0o644); err != nil {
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
