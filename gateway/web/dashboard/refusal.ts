import type { Language } from "../src/ui/texts/say";

/** The body of an admin API error (RFC 9457). */
export interface Problem {
  status: number;
  code?: string;
  detail?: string;
}

// By the cluster's code, else by the HTTP status. These say all that the English detail says.
const complete: Record<string, string> = {
  NO_ACCOUNT: "该玩家是游客，没有账号",
  NOT_LEADER: "集群暂时没有主节点，请稍后重试",
  BUSY: "服务器繁忙，请稍后重试",
  LEVEL_LOW: "集群版本过低，请先完成升级",
  UNKNOWN_METHOD: "当前集群不支持或已关闭此功能",
  401: "管理员令牌无效，请重新登录",
  404: "未找到，可能已被删除",
  429: "操作过于频繁，请稍后重试",
};
const general: Record<string, string> = { 400: "请求无效", 403: "没有权限", 409: "当前状态不允许此操作", 503: "服务暂不可用" };

/** refusal describes an error for the operator. The server's detail is English, so Chinese quotes it only where it names the cause. */
export function refusal({ status, code = "", detail = "" }: Problem, language: Language): string {
  const cause = detail.replace(/ \(--[^)]*\)/g, ""); // such brackets name command-line flags
  if (language === "en") return cause || `HTTP ${status}`;
  return complete[code] ?? complete[status] ?? `${general[status] ?? "请求失败"}${cause && `（${cause}）`}`;
}
