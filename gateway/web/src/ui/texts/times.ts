// The times of tables and rooms, which the first screen does not need.
import { speaks } from "../settings.svelte";
import { t } from "./index";
import { number } from "./say";
import { clock } from "./span";

const units = { day: 86_400_000, hour: 3_600_000, minute: 60_000 };

/** From this many ms on, a clock shows no seconds. */
export const longTime = 3 * units.hour;

const amount = (n: number, unit: keyof typeof units, unitDisplay: "long" | "narrow"): string => number(n, speaks(), { style: "unit", unit, unitDisplay });

/** In Chinese it has no space, like amount. */
const abbreviated = (unit: "hours" | "minutes" | "seconds", n: number): string => (speaks() === "zh" ? t(unit, { n }).replace(" ", "") : t(unit, { n }));

/** roughly writes a duration in its two largest units, rounded down: "2 days 23 hours", or narrow "2d 23h". */
export function roughly(ms: number, display: "long" | "narrow" = "long"): string {
  const [large, small] = ms >= units.day ? (["day", "hour"] as const) : (["hour", "minute"] as const);
  const [whole, rest] = [Math.floor(Math.max(0, ms) / units[large]), Math.floor((Math.max(0, ms) % units[large]) / units[small])];
  return [whole > 0 && amount(whole, large, display), (rest > 0 || whole === 0) && amount(rest, small, display)].filter(Boolean).join(speaks() === "zh" ? "" : " ");
}

/** exact writes a duration without rounding, in the largest unit that divides it. */
export function exact(ms: number): string {
  if (ms > 0 && ms % units.day === 0) return amount(ms / units.day, "day", "long");
  if (ms > 0 && ms % units.hour === 0) return abbreviated("hours", ms / units.hour);
  return ms > 0 && ms % units.minute === 0 ? abbreviated("minutes", ms / units.minute) : abbreviated("seconds", ms / 1000);
}

/** countdown is clock for time that is left: it shows 0:00 only when there is none. */
export const countdown = (ms: number): string => (ms >= longTime ? roughly(ms, "narrow") : clock(Math.ceil(ms / 1000) * 1000));
