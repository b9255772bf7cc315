package teardown

import (
	"log/slog"
	"os"
	"runtime"
	"strconv"

	"github.com/spf13/pflag"

	"teahouse/pkg/base/setting"
)

// variable is the setting's name in the environment.
const variable = "TEAHOUSE_ASYNC_TEARDOWN"

// Options says whether to start the helper process.
type Options struct{ Enabled bool }

// byDefault is true only where the assembly code has been tested.
func byDefault(system, arch string) bool { return system == "linux" && arch == "amd64" }

// AddFlags adds --async-teardown.
func (o *Options) AddFlags(fs *pflag.FlagSet) {
	fs.BoolVar(&o.Enabled, "async-teardown", byDefault(runtime.GOOS, runtime.GOARCH),
		"run a helper process so that a killed node's sockets close before its memory is freed, which speeds up failover; Linux only, and off by default on arm64, where it is untested")
	setting.Machine(fs, "async-teardown")
}

// Start starts the process that will free this one's memory, if that is enabled; stop ends it. Kernels before 5.9 and some sandboxes
// do not allow it, which is logged.
func (o Options) Start(log *slog.Logger) (stop func()) {
	if !o.Enabled {
		return func() {}
	}
	stop, err := async()
	if err != nil {
		log.Info("async teardown is unavailable: if this process is killed, peers notice only after its memory is freed", "error", err)
		return func() {}
	}
	return stop
}

// Async is Options.Start for programs without the flag. TEAHOUSE_ASYNC_TEARDOWN=true or false overrides the default.
func Async(log *slog.Logger) (stop func()) {
	o := Options{Enabled: byDefault(runtime.GOOS, runtime.GOARCH)}
	if text := os.Getenv(variable); text != "" {
		var err error
		if o.Enabled, err = strconv.ParseBool(text); err != nil {
			log.Warn("async teardown is off: TEAHOUSE_ASYNC_TEARDOWN must be true or false", "value", text)
		}
	}
	return o.Start(log)
}
