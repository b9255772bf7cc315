import { expect, test } from "vitest";
import { refusal } from "./refusal";

test.each([
  [{ status: 404, code: "NOT_FOUND", detail: "no clip has this ID" }, "no clip has this ID", "未找到，可能已被删除"],
  [{ status: 503, code: "NOT_LEADER", detail: "no leader" }, "no leader", "集群暂时没有主节点，请稍后重试"],
  [{ status: 400, detail: "too few nodes (--force overrides)" }, "too few nodes", "请求无效（too few nodes）"],
  [{ status: 502 }, "HTTP 502", "请求失败"],
])("%o", (problem, en, zh) => {
  expect([refusal(problem, "en"), refusal(problem, "zh")]).toEqual([en, zh]);
});
