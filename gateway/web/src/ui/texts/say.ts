/** A text with its arguments in braces, or its plural forms, which the argument n chooses. */
export type Text = string | (Partial<Record<Intl.LDMLPluralRule, string>> & { other: string });
/** Another language's texts for the keys of an English dictionary. It needs no variants for a game, which have a dot in their key. */
export type Translation<English> = Record<Exclude<keyof English, `${string}.${string}`>, Text>;
export type Values = Record<string, string | number>;
export type Language = "en" | "zh";

const locales = { en: "en", zh: "zh-CN" };

/** say fills a text in; numbers are written as the language writes them. */
export function say(text: Text, language: Language, values: Values = {}): string {
  if (typeof text !== "string") {
    text = text[new Intl.PluralRules(locales[language]).select(Number(values.n))] ?? text.other;
  }
  return text.replace(/\{(\w+)\}/g, (_, name: string) => {
    const value = values[name];
    return typeof value === "number" ? number(value, language) : (value ?? "");
  });
}

export function number(n: number | bigint, language: Language, options?: Intl.NumberFormatOptions): string {
  return new Intl.NumberFormat(locales[language], options).format(n);
}

export function time(unixMs: number, language: Language): string {
  return new Intl.DateTimeFormat(locales[language], { month: "short", day: "numeric", hour: "numeric", minute: "2-digit" }).format(unixMs);
}
