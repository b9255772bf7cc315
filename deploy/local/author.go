package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/spf13/pflag"

	"teahouse/deploy/cluster"
	"teahouse/gateway/web"
	"teahouse/pkg/base/durable"
)

// authorFlags add a game author's own program and page to the cluster.
type authorFlags struct {
	build, web string
	origins    []string
	playground bool
	cases      string
}

func (a *authorFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&a.build, "build", "", "`DIR` of a Go main package with your own game, to compile and use as --binary")
	flags.StringVar(&a.web, "web", "", "`DIR` with an index.html to serve instead of the built-in web client")
	flags.StringArrayVar(&a.origins, "origin", nil, "`URL` of another origin, such as http://127.0.0.1:5173, whose pages may use the gateways; may be repeated")
	flags.BoolVar(&a.playground, "playground", false, "also serve a page, on loopback, on which you play all seats of your game, see its state and go back to a move")
	flags.StringVar(&a.cases, "cases", "", "`DIR` in which the playground saves cases (default: testdata)")
}

// apply sets the flags in cfg. It compiles --build into a temporary directory, which cleanup removes.
func (a *authorFlags) apply(ctx context.Context, cfg *cluster.Config) (cleanup func(), err error) {
	for _, origin := range a.origins {
		cfg.GatewayFlags = append(cfg.GatewayFlags, "--origin="+origin)
	}
	if a.web != "" {
		dir, err := filepath.Abs(a.web)
		if err == nil {
			_, err = web.Dir(dir) // fail before any process starts
		}
		if err != nil {
			return nil, fmt.Errorf("--web: %w", err)
		}
		cfg.GatewayFlags = append(cfg.GatewayFlags, "--web="+dir)
	}
	if a.build == "" {
		return func() {}, nil
	}
	if cfg.Executable != "" {
		return nil, errors.New("--build and --binary cannot be used together")
	}
	dir, remove, err := durable.TempDir("build")
	if err != nil {
		return nil, err
	}
	cleanup = func() { remove() }
	cfg.Executable = filepath.Join(dir, "teahouse-game")
	build := exec.CommandContext(ctx, "go", "build", "-buildmode=exe", "-o", cfg.Executable, ".")
	build.Dir, build.Stdout, build.Stderr = a.build, os.Stderr, os.Stderr
	if err := build.Run(); err != nil {
		cleanup()
		return nil, fmt.Errorf("--build %s: %w", a.build, err)
	}
	return cleanup, nil
}
