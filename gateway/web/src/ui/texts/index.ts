// All words that people read. A component takes t, or a t of its own area:
//
//   import { texts } from '../texts'
//   export const t = texts(en, zh) // en.ts and zh.ts of a folder below this one
//   t('waits', { n: 3 })
//
// What it returns follows the language of the settings, also while the page is shown.
import { Refused } from "../../engine/outcome";
import { Code } from "../../proto/wire";
import { speaks } from "../settings.svelte";
import { en } from "./en";
import { say, number, time, type Text, type Translation, type Values } from "./say";
import { zh } from "./zh";

/** Returns an area's t. With the name of a game, t prefers the text "key.game" if the language has one. */
export function texts<Key extends string>(english: Record<Key, Text>, chinese: NoInfer<Translation<Record<Key, Text>>>) {
  return (key: Key, values?: Values, game?: string): string => {
    const language = speaks();
    const words = (language === "zh" ? chinese : english) as Record<string, Text>;
    return say(words[`${key}.${game}`] ?? words[key]!, language, values);
  };
}

export const t = texts(en, zh);

/** known returns the text of a key that came from elsewhere, such as the name of a mode; else what is given. */
export function known(key: string, otherwise: string): string {
  return Object.hasOwn(en, key) ? t(key as keyof typeof en) : otherwise;
}

/** The texts of one kind of call for the codes that mean something particular there. See ./calls. */
export type Call = Partial<Record<Code, (detail: string) => string>>;

/** A call with the settings of a JSON game. A rejection carries the message of the game's author. */
export const gameSettings: Call = { [Code.RULES_INVALID]: (why) => (why ? t("rejected", { why }) : t("RULES_INVALID")) };

/** Reads a code, a Refused, a notice or a connection. Anything else is a fault of this page, and has the code OK. */
function read(failure: unknown): { code: Code; detail: string } {
  if (typeof failure === "number") return { code: failure, detail: "" };
  const foreign = failure instanceof Error && !(failure instanceof Refused); // a DOMException has a code of its own
  const { code = Code.OK, detail = "" } = (foreign ? {} : Object(failure)) as { code?: Code; detail?: string };
  return { code, detail: detail.replace(/^[a-z]+\.[a-z]+: /, "").replace(`${Code[code]}: `, "") };
}

/** The page's only way to put a failure into words. The server's detail is English and for developers, so a player sees none of it. */
export function explain(failure: unknown, call: Call = {}): string {
  const { code, detail } = read(failure);
  const general = code === Code.OK ? t("broke") : known(Code[code] ?? "", t("INTERNAL"));
  return call[code]?.(detail) ?? (banText(failure) || general);
}

/** Describes the ban that has caused a failure; "" = none has. The protocol defines the format of its detail. */
export function banText(failure: unknown): string {
  const ban = /\bbanned (?:until (\d{4}-[\d:T-]+Z)|indefinitely)$/.exec(read(failure).detail);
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
