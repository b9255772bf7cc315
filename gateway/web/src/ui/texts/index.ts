// All words that people read. A component takes t, or a t of its own area:
//
//   import { texts } from '../texts'
//   export const t = texts(en, zh) // en.ts and zh.ts of a folder below this one
//   t('waits', { n: 3 })
//
// What it returns follows the language of the settings, also while the page is shown.
import { codeOf } from "../../engine/outcome";
import { Code } from "../../proto/wire";
import { speaks } from "../settings.svelte";
import { en } from "./en";
import { say, number, time, type Text, type Values } from "./say";
import { zh } from "./zh";

export function texts<Key extends string>(english: Record<Key, Text>, chinese: Record<Key, Text>) {
  return (key: Key, values?: Values): string => {
    const language = speaks();
    return say((language === "zh" ? chinese : english)[key], language, values);
  };
}

export const t = texts(en, zh);

/** known returns the text of a key that came from elsewhere, such as the name of a mode; else what is given. */
export function known(key: string, otherwise: string): string {
  return Object.hasOwn(en, key) ? t(key as keyof typeof en) : otherwise;
}

/** says is what a refusal, or an end of the connection, means for the player. */
export function says(code: Code): string {
  return known(Code[code] ?? "", t("INTERNAL"));
}

/** explain describes a failed call. An error without a code is a fault of this page, not of the server. */
export function explain(err: unknown): string {
  return codeOf(err) === Code.OK ? t("broke") : says(codeOf(err));
}

/** banText translates the detail of a refusal that is due to a ban; "" = it is not. */
export function banText(detail = ""): string {
  const ban = /\bbanned (?:until (\d{4}-[\d:T-]+Z)|indefinitely)$/.exec(detail);
  return !ban ? "" : ban[1] ? t("bannedUntil", { when: deadline(Date.parse(ban[1])) }) : t("bannedIndefinitely");
}

/** A player's name as the page shows it. The server's placeholders, which no player can choose, are translated. */
export function playerName(name: string | undefined): string {
  if (!name) return t("unknownPlayer");
  if (name === "deleted") return t("deletedPlayer");
  const [, kind, n] = /^(bot|guest)-(\d+)$/.exec(name) ?? [];
  return n ? t(kind === "bot" ? "botNumber" : "guestNumber", { n }) : name;
}

/** deadline is a moment with its year. */
export const deadline = (unixMs: number): string => new Date(unixMs).toLocaleString(speaks(), { dateStyle: "medium", timeStyle: "short" });

/** count writes a number as the language does; signed ones always have their sign. */
export function count(n: number | bigint, signed = false): string {
  return number(n, speaks(), signed ? { signDisplay: "exceptZero" } : undefined).replace("-", "−");
}

export function moment(unixMs: number): string {
  return time(unixMs, speaks());
}
