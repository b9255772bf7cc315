import { tableName } from "../src/model/id";
import { say, type Values } from "../src/ui/texts/say";
import { speaks } from "../src/ui/settings.svelte";
import { en } from "./en";
import type { Node } from "./types";
import { zh } from "./zh";

export type Key = keyof typeof en;

export const t = (key: Key, values?: Values): string => {
  const language = speaks();
  return say((language === "zh" ? zh : en)[key], language, values);
};

/** named is the text of a name that came from the cluster, or the name itself. */
export const named = (key: string): string => (Object.hasOwn(en, key) ? t(key as Key) : key);

export const messageText = (m: { text: string; emote: string }): string => (m.emote ? `[${named(`e_${m.emote}`)}]` : m.text);

/** storeProblems says why a node cannot use the database or Redis. */
export const storeProblems = (node: Node): string[] =>
  (["database", "redis"] as const).flatMap((store) => {
    const why = node.linked && node[`${store}_problem`];
    return why ? [t(`${store}Problem`, { why: named(`s_${why}`) })] : [];
  });

const resources = new Map<string, Key>([["CPU", "cpu"], ["CPU wait", "cpuWait"], ["commit pipeline", "commitPipeline"], ["workers", "gameWorkers"]]);

/** loadOf formats the use of a node's busiest resource, and names that resource. */
export function loadOf(node: Pick<Node, "load" | "load_resource" | "load_game">): { percent: string; resource: string } {
  if (!node.load_resource) return { percent: "–", resource: "" };
  const key = resources.get(node.load_resource);
  return { percent: `${Math.round(node.load * 100)} %`, resource: key ? t(key, { game: node.load_game }) : node.load_resource };
}

/** took says a time as people measure it: 850 µs, 14 ms, 2.3 s. */
export function took(us: number): string {
  if (us < 1000) return `${us} µs`;
  if (us < 10_000) return `${(us / 1000).toFixed(1)} ms`;
  if (us < 1_000_000) return `${Math.round(us / 1000)} ms`;
  return `${(us / 1_000_000).toFixed(1)} s`;
}

export function bytes(n: number): string {
  if (n === 0) return "–";
  return n < 10e9 ? `${Math.round(n / 1e6)} MB` : `${Math.round(n / 1e9)} GB`;
}

/** clock is the time of day, to the millisecond. */
export function clock(unixMs: number): string {
  const at = new Date(unixMs);
  const two = (n: number) => String(n).padStart(2, "0");
  return `${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}.${String(at.getMilliseconds()).padStart(3, "0")}`;
}

/** place writes a table's id as everybody else does: shard and number. */
export const place = (id: string): string => tableName(BigInt(id));

/** moment is a date and time in the page's language. */
export const moment = (unixMs: number | string): string =>
  new Date(Number(unixMs)).toLocaleString(speaks() === "zh" ? "zh-CN" : "en-GB", { dateStyle: "medium", timeStyle: "short" });

/** lengths are the choices for how long something lasts, in ms; 0 = no end. */
export const lengths = () =>
  [["3600000", t("hours", { n: 1 })], ["86400000", t("days", { n: 1 })], ["604800000", t("days", { n: 7 })], ["2592000000", t("days", { n: 30 })], ["0", t("indefinitely")]] as const;
