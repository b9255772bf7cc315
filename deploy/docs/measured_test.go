package docs

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

// generated checks the text between a page's markers of that name, or with -update writes it.
func generated(t *testing.T, file, name, text string) {
	t.Helper()
	begin, end := "<!-- "+name+": go test ./deploy/docs -update -->\n", "<!-- end -->"
	head, rest, found := strings.Cut(read(t, file), begin)
	was, tail, ended := strings.Cut(rest, end)
	switch {
	case !found || !ended:
		t.Errorf("%s has no place for the table of %s", file, name)
	case was == text+"\n":
	case !*update:
		t.Errorf("%s: the table of %s is out of date: go test ./deploy/docs -update", file, name)
	default:
		if err := os.WriteFile(file, []byte(head+begin+text+"\n"+end+tail), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// In these tables, {run.name} stands for a value of figures.json.
const (
	englishFigures = `
| Measure | Players | Result |
|---|--:|--:|
| Move latency, median and 99th percentile | {steady.players} | {steady.p50_ms} and {steady.p99_ms} ms |
| CPU time per move, all servers together | {steady.players} | {steady.cpu_us_per_move} µs |
| Moves per second at saturation | {saturated.players} | {saturated.moves_per_s} |
| Time to log in and seat a crowd | {large.players} | {large.seated_s} s |
| Pause after a killed node, median of three | {small.players} | {small.pause_ms} ms |
| The same | {large.players} | {large.pause_ms} ms |
| Move latency through a kill and a rolling restart, median and 99th percentile | {crowd.players} | {crowd.p50_ms} and {crowd.p99_ms} ms |
| Pause after that kill | {crowd.players} | {crowd.pause_ms} ms |
| Longest wait of any player in that whole run | {crowd.players} | {crowd.worst_ms} ms |
| Longest lag of the load generator itself in that run | {crowd.players} | {crowd.generator_lag_ms} ms |

Measured at commit {commit} on {machine}.
`
	chineseFigures = `
| 指标 | 玩家数 | 结果 |
|---|--:|--:|
| 操作延迟，中位数 / P99 | {steady.players} | {steady.p50_ms} / {steady.p99_ms} ms |
| 每次操作的 CPU 时间，所有服务进程合计 | {steady.players} | {steady.cpu_us_per_move} µs |
| 满载时每秒操作数 | {saturated.players} | {saturated.moves_per_s} |
| 全部玩家登录并入座的耗时 | {large.players} | {large.seated_s} s |
| 杀掉一个节点后的停顿，三次的中位数 | {small.players} | {small.pause_ms} ms |
| 同上 | {large.players} | {large.pause_ms} ms |
| 经历杀节点和滚动重启时的操作延迟，中位数 / P99 | {crowd.players} | {crowd.p50_ms} / {crowd.p99_ms} ms |
| 其中杀节点造成的停顿 | {crowd.players} | {crowd.pause_ms} ms |
| 该次测试全程中玩家的最长等待 | {crowd.players} | {crowd.worst_ms} ms |
| 该次测试中压测程序自身的最长延迟 | {crowd.players} | {crowd.generator_lag_ms} ms |

测量于提交 {commit}，机器：{machine}。
`
)

// Both READMEs and the manual show what ".ci/long figures" has measured.
func TestMeasuredFigures(t *testing.T) {
	var figures map[string]any
	if err := json.Unmarshal([]byte(read(t, "../../bench/plan/figures.json")), &figures); err != nil {
		t.Fatal(err)
	}
	value := func(placeholder string) string {
		run, name, _ := strings.Cut(strings.Trim(placeholder, "{}"), ".")
		if text, isText := figures[run].(string); isText {
			return text
		}
		values, _ := figures[run].(map[string]any)
		v, measured := values[name].(float64)
		if !measured {
			t.Fatalf("figures.json lacks %s", placeholder)
		}
		if v < 100 {
			return fmt.Sprint(v)
		}
		return regexp.MustCompile(`\B\d{3}$`).ReplaceAllString(fmt.Sprintf("%.0f", v), ",$0")
	}
	for file, table := range map[string]string{"../../README.md": englishFigures, "en/reference/benchmarks.md": englishFigures, "zh/README.md": chineseFigures} {
		generated(t, file, "figures", regexp.MustCompile(`\{[\w.]+\}`).ReplaceAllStringFunc(table, value))
	}
}
