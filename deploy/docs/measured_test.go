package docs

import (
	"encoding/json"
	"fmt"
	"math"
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
| Measure | Result |
|---|---|
| Time to confirm a move, with {steady.players} players | {steady.p50_ms} ms at the median, {steady.p99_ms} ms at the 99th percentile |
| Pause after a node is killed | {small.pause_ms} ms with {small.players} players, {large.pause_ms} ms with {large.players} |
| An elastic day with autoscaling: 30, 180 and 30 players of a game whose move costs 50 ms | 3, 7 and 3 nodes. Moves take 273 ms at the 99th percentile, and no connection is lost |
| Throughput with 3, 6 and 12 nodes, in a simulation in which a move costs 50 ms | 60, 120 and 240 moves per second |
| Overload in that simulation: 260 players on three nodes | The seated players' p90 is about 0.2 s, no turn is lost, and the others wait |
| Players on the one coordinator, which handles logins and matchmaking | {coordinator_large.players}, with simulated gateways and tables. Its leader uses {coordinator_large.leader_cores} cores and peaks at {coordinator_large.leader_peak_mib} MiB. If nodes fail and catch up, the highest peak of any replica is {coordinator_large.voter_peak_mib} MiB |
| Total CPU per message through the gateway, compared with HAProxy | {edge_saturated.cpu_ratio} times as much at full load, {edge_light.cpu_ratio} times at light load |

The elastic day was measured at commit b9cf226c, the coordinator at {coordinator_commit}, and other real processes at {commit}, on {machine}.
`
	chineseFigures = `
| 指标 | 结果 |
|---|---|
| 一次操作的确认时间（{steady.players} 名玩家） | 中位数 {steady.p50_ms} ms，P99 {steady.p99_ms} ms |
| 杀掉一个节点后的停顿 | {small.players} 名玩家时 {small.pause_ms} ms，{large.players} 名时 {large.pause_ms} ms |
| 弹性伸缩的一天（每次操作耗时 50 ms）：玩家依次为 30、180、30 名 | 节点依次为 3、7、3 个；操作确认时间 P99 为 273 ms，没有连接中断 |
| 3、6、12 个节点的吞吐量（模拟：每次操作耗时 50 ms） | 每秒 60、120、240 次操作 |
| 同一模拟中的过载：三个节点、260 名玩家 | 已入座玩家的 P90 约 0.2 s，不丢回合，其余玩家排队 |
| 单个协调器（负责登录和匹配）承载的玩家 | {coordinator_large.players} 名（网关和牌桌为模拟）。主节点占用 {coordinator_large.leader_cores} 核，内存峰值 {coordinator_large.leader_peak_mib} MiB；计入节点故障和追赶过程，各副本的最高峰值为 {coordinator_large.voter_peak_mib} MiB |
| 每条消息经过网关的总 CPU，与 HAProxy 相比 | 满载时为其 {edge_saturated.cpu_ratio} 倍，轻载时为 {edge_light.cpu_ratio} 倍 |

真实进程的数据测量于提交 {commit}（协调器：{coordinator_commit}；弹性伸缩：b9cf226c），机器：{machine}。
`
	machineFigures = `
Measured at commit {commit}, and the coordinator at {coordinator_commit}, on {machine}.
`
	scaleFigures = `
| Measure | Players | Result |
|---|--:|--:|
| Move latency, median and 99th percentile | {steady.players} | {steady.p50_ms} and {steady.p99_ms} ms |
| CPU time per move of the nodes and the gateway, with their idle load | {steady.players} | {steady.cpu_us_per_move} µs |
| Moves per second at saturation | {saturated.players} | {saturated.moves_per_s} |
| Time to log in and seat a crowd | {large.players} | {large.seated_s} s |
| Pause after a killed node, with and without the load generator's lag | {small.players} | {small.pause_ms} and {small.cluster_pause_ms} ms |
| The same | {large.players} | {large.pause_ms} and {large.cluster_pause_ms} ms |
| Move latency through a kill and a rolling restart, median and 99th percentile | {crowd.players} | {crowd.p50_ms} and {crowd.p99_ms} ms |
| Pause after that kill, with and without the load generator's lag | {crowd.players} | {crowd.pause_ms} and {crowd.cluster_pause_ms} ms |
| Longest wait of any player in that whole run | {crowd.players} | {crowd.worst_ms} ms |
| Longest lag of the load generator itself in that run | {crowd.players} | {crowd.generator_lag_ms} ms |
`
	growthFigures = `
| Nodes | Players | Moves per second | CPU of the busiest node | Its fsyncs per second |
|--:|--:|--:|--:|--:|
| {narrow.nodes} | {narrow.players} | {narrow.moves_per_s} | {narrow.cpu_percent}% of a core | {narrow.fsyncs_per_s} |
| {wide.nodes} | {wide.players} | {wide.moves_per_s} | {wide.cpu_percent}% of a core | {wide.fsyncs_per_s} |
`
	coordinatorFigures = `
| Measure | {coordinator_small.players} sessions | {coordinator_large.players} sessions |
|---|--:|--:|
| Tables that end and pair again, per second | {coordinator_small.tables_per_s} | {coordinator_large.tables_per_s} |
| CPU of the leader and of a follower | {coordinator_small.leader_cores} and {coordinator_small.follower_cores} cores | {coordinator_large.leader_cores} and {coordinator_large.follower_cores} cores |
| The leader's live heap, and its peak memory before the kill | {coordinator_small.leader_heap_mib} and {coordinator_small.leader_peak_mib} MiB | {coordinator_large.leader_heap_mib} and {coordinator_large.leader_peak_mib} MiB |
| Peak memory of any voter in the whole run | {coordinator_small.voter_peak_mib} MiB | {coordinator_large.voter_peak_mib} MiB |
| Database queries and rows read, per second | {coordinator_small.db_queries_per_s} and {coordinator_small.db_rows_read_per_s} | {coordinator_large.db_queries_per_s} and {coordinator_large.db_rows_read_per_s} |
| Login, median and 99th percentile | {coordinator_small.login_p50_ms} and {coordinator_small.login_p99_ms} ms | {coordinator_large.login_p50_ms} and {coordinator_large.login_p99_ms} ms |
| Pairing, median and 99th percentile | {coordinator_small.pairing_p50_ms} and {coordinator_small.pairing_p99_ms} ms | {coordinator_large.pairing_p50_ms} and {coordinator_large.pairing_p99_ms} ms |
| {coordinator_large.resumes} resumes at once | {coordinator_small.resumes_s} s | {coordinator_large.resumes_s} s |
| Size and duration of a snapshot | {coordinator_small.snapshot_mib} MiB and {coordinator_small.snapshot_s} s | {coordinator_large.snapshot_mib} MiB and {coordinator_large.snapshot_s} s |
| Slowest call during that snapshot, and in an equally long time after it | {coordinator_small.snapshot_stall_ms} and {coordinator_small.calm_stall_ms} ms | {coordinator_large.snapshot_stall_ms} and {coordinator_large.calm_stall_ms} ms |
| Pause after the leader is killed | {coordinator_small.pause_ms} ms | {coordinator_large.pause_ms} ms |
| Catching up after a restart, and from an empty disk | {coordinator_small.restart_s} and {coordinator_small.catch_up_s} s | {coordinator_large.restart_s} and {coordinator_large.catch_up_s} s |
| Slowest call during each of those | {coordinator_small.restart_stall_ms} and {coordinator_small.catch_up_stall_ms} ms | {coordinator_large.restart_stall_ms} and {coordinator_large.catch_up_stall_ms} ms |
`
	edgeFigures = `
| Load | Total CPU time, relative to HAProxy | The proxy's own, relative to HAProxy | Median round trip, gateway and HAProxy |
|---|--:|--:|--:|
| Full: each client sends as soon as it has a reply | {edge_saturated.cpu_ratio} | {edge_saturated.proxy_cpu_ratio} | {edge_saturated.p50_ms} and {edge_saturated.haproxy_p50_ms} ms |
| Light: 10 messages per client and second | {edge_light.cpu_ratio} | {edge_light.proxy_cpu_ratio} | {edge_light.p50_ms} and {edge_light.haproxy_p50_ms} ms |
`
)

// readable rounds a figure to two decimals below 10, one below 100 and none above, and separates its thousands.
func readable(v float64) string {
	switch whole := int(math.Round(v)); {
	case v < 10:
		return fmt.Sprint(math.Round(v*100) / 100)
	case v < 100:
		return fmt.Sprint(math.Round(v*10) / 10)
	case whole < 1000:
		return fmt.Sprint(whole)
	default:
		return fmt.Sprintf("%s,%03d", readable(float64(whole/1000)), whole%1000)
	}
}

// Both READMEs and the manual show what ".ci/long figures" has measured.
func TestMeasuredFigures(t *testing.T) {
	var figures map[string]any
	if err := json.Unmarshal([]byte(read(t, "../../bench/load/plan/figures.json")), &figures); err != nil {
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
		return readable(v)
	}
	const benchmarks = "en/operating/capacity.md"
	for _, table := range []struct{ file, name, text string }{
		{"../../README.md", "figures", englishFigures}, {"zh/README.md", "figures", chineseFigures},
		{benchmarks, "machine", machineFigures}, {benchmarks, "figures", scaleFigures}, {benchmarks, "growth", growthFigures},
		{benchmarks, "coordinator", coordinatorFigures}, {benchmarks, "edge", edgeFigures},
	} {
		generated(t, table.file, table.name, regexp.MustCompile(`\{[\w.]+\}`).ReplaceAllStringFunc(table.text, value))
	}
}
