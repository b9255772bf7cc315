import { parse } from "svelte/compiler";
import { expect, test } from "vitest";
import { say, type Text } from "./say";

// Every area has its en.ts beside its zh.ts.
type Words = Record<string, Text>;
const files = import.meta.glob<Record<string, Words>>("../**/{en,zh}.ts", { eager: true });
const areas = Object.keys(files)
  .filter((f) => f.endsWith("/en.ts"))
  .map((f) => ({ area: f, en: files[f]!.en!, zh: files[f.replace("en.ts", "zh.ts")]?.zh ?? {} }));

const forms = (text: Text) => (typeof text === "string" ? [text] : Object.values(text));
const names = (text: Text) => [...new Set(forms(text).flatMap((f) => f.match(/\{\w+\}/g) ?? []))].sort();

test.each(areas)("$area says the same in Chinese", ({ en, zh }) => {
  expect(Object.keys(zh).sort()).toEqual(Object.keys(en).filter((key) => !key.includes(".")).sort());
  for (const [key, text] of Object.entries(en)) {
    const chinese = zh[key.split(".")[0]!]!; // a game's variant has the same translation
    expect(names(chinese), key).toEqual(names(text));
    for (const form of [...forms(text), ...forms(chinese)]) expect(form.trim(), key).not.toBe("");
  }
});

test("plural forms and numbers follow the language", () => {
  const text = { one: "{n} hand", other: "{n} hands" };
  expect(say(text, "en", { n: 1 })).toBe("1 hand");
  expect(say(text, "en", { n: 12345 })).toBe("12,345 hands");
  expect(say(text, "zh", { n: 1 })).toBe("1 hands");
  expect(say("{who} +{n}", "en", { who: "{n}", n: 2 })).toBe("{n} +2");
});

test("components have no words of their own", () => {
  const sources = import.meta.glob<string>("../**/*.svelte", { eager: true, query: "?raw", import: "default" });
  const own: string[] = [];
  for (const [file, source] of Object.entries(sources)) {
    JSON.stringify(parse(source, { modern: true }).fragment, (_, node) => {
      if (typeof node === "bigint") return String(node);
      if (node?.type === "Text" && /\p{L}{2}/u.test(node.data) && !node.attribute) own.push(`${file}: ${node.data.trim()}`);
      if (node?.type === "StyleDirective") return undefined;
      if (node?.type !== "Attribute") return node;
      const spoken = /^(aria-label|title|placeholder|alt|aria-description)$/.test(node.name);
      if (
        spoken &&
        Array.isArray(node.value) &&
        node.value.some((v: { type: string; data: string }) => v.type === "Text" && /\p{L}{2}/u.test(v.data))
      ) {
        own.push(`${file}: ${node.name}`);
      }
      return undefined; // other attributes are for the browser
    });
  }
  expect(own).toEqual([]);
});
