import { parse } from "svelte/compiler";
import { describe, expect, test } from "vitest";
import reference from "../../../../../pkg/wire/protocol/codes.md?raw"; // generated from the descriptors, their options included
import limits from "../../../../../node/coordinator/state/internal/challenges/limits.go?raw";
import { Refused } from "../../engine/outcome";
import { Code } from "../../proto/wire";
import { why } from "../clip/store";
import { settings } from "../settings.svelte";
import { explain, gameSettings, type Call } from ".";
import * as calls from "./calls";
import { en } from "./en";

const rows = [...reference.matchAll(/^\| (\d+) \| `(\w+)` \|.*\| ([^|]*) \|$/gm)];
const codes = rows.map(([, n]) => Number(n) as Code).filter((code) => code !== Code.OK);

test("every code that a client can receive has a text of its own", () => {
  expect(rows.map(([, n, name]) => [Number(n), name])).toEqual(
    Object.entries(Code).flatMap(([name, n]) => (typeof n === "number" ? [[n, name]] : [])),
  );
  const received = rows.filter(([, , name, where]) => name !== "OK" && where !== "no client");
  expect(received.length).toBeGreaterThan(70);
  for (const [, , name] of received) expect(en, name).toHaveProperty(name!);
});

const every: Record<string, Call> = { ...calls, gameSettings, none: {} };
const fromAuthor = ["gameMove NOT_OFFERED", "gameSettings RULES_INVALID", "customChallenge RULES_INVALID"];

describe.each(["en", "zh"] as const)("in %s", (language) => {
  function expectForPlayers(text: string, label: string): void {
    expect(text, label).not.toMatch(/challenge\.send|3600|already wait|[A-Z]{2,}_|[{}]|undefined/);
    if (language === "zh") expect(text, label).toMatch(/^[^A-Za-z]*\p{Script=Han}[^A-Za-z]*$/u);
    else expect(text, label).toMatch(/^[A-Z][ -~…]+$/);
  }

  test.each(Object.entries(every))("no code shows the server's detail: %s", (name, call) => {
    settings.language = language;
    for (const code of [...codes, 9999 as Code]) {
      const label = `${name} ${Code[code]}`;
      const detail = `challenge.send: ${Code[code]}: 3 challenges already wait for player 3600`;
      const failures = fromAuthor.includes(label) ? [code] : [code, new Refused(code, detail), { code, detail }];
      for (const failure of failures) expectForPlayers(explain(failure, call), label);
      expectForPlayers(why(new Error(Code[code])), label);
    }
    for (const fault of [new TypeError("player 3600 is undefined"), new DOMException("3600", "NotFoundError"), "3600", undefined, null]) {
      expect(explain(fault, call)).toBe(explain(Code.OK, call));
      expectForPlayers(explain(fault, call), name);
    }
  });

  test.each(fromAuthor)("an author's message is shown without the server's prefixes: %s", (label) => {
    settings.language = language;
    const [name, code] = label.split(" ") as [string, keyof typeof Code];
    const text = explain(new Refused(Code[code], `table.move: ${code}: Follow suit: hearts`), every[name]);
    expect(text).toMatch(/(^|settings: |设置：)Follow suit: hearts$/);
  });
});

test.each<[unknown, Call, RegExp]>([
  [Code.CHALLENGES_FULL, calls.challenge, /^Too many challenges are unanswered, from you/],
  [Code.CHALLENGES_FULL, calls.rematch, /this week's rated challenges/],
  [Code.NOT_FOUND, calls.challenge, /^That player was not found/],
  [Code.NOT_FOUND, calls.rematch, /^A rematch of this game/],
  [new Refused(Code.INTERNAL, "table.move: the game failed on this move; the table is unchanged"), calls.gameMove, /Choose another one/],
  [new Refused(Code.INTERNAL, "table.move: the game failed on this move; the table is unchanged"), calls.unlistedMove, /Choose another one/],
  [new Refused(Code.INTERNAL, "table.move: the table is void"), calls.gameMove, /^Server error/],
  [Code.MAINTENANCE, calls.rematch, /^Under maintenance/],
  [new Refused(Code.NO_ACCOUNT, "chat.say: public chat is limited; hands required: 20"), calls.chat, /an account or 20 finished/],
  [new Refused(Code.BANNED, "banned until 2031-06-15T12:00:00Z"), calls.providerLogin, /banned you until Jun 1\d, 2031/],
  [{ code: Code.LOGGED_OUT, detail: "banned indefinitely" }, {}, /banned you indefinitely/],
])("the call chooses the text: %#", (failure, call, want) => {
  settings.language = "en";
  expect(explain(failure, call)).toMatch(want);
});

test("a limit of challenges is shown with the server's number, and without a player's id", () => {
  settings.language = "en";
  const details = [...limits.matchAll(/full\("(.*%d (?:rated )?challenges.*?)"/g)].map(([, format]) => format!.replace(/%d(?= (rated )?challenges)/, "5").replaceAll("%d", "3600"));
  const shown = details.map((detail) => explain(new Refused(Code.CHALLENGES_FULL, `challenge.send: ${detail}`), calls.ratedChallenge));
  expect(shown).toEqual([/has 5 unanswered/, /had 5 challenges/, /is 5 in 7 days/].map((text) => expect.stringMatching(text)));
  expect(shown.join()).not.toContain("3600");
});

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- a node of Svelte's or TypeScript's syntax tree
type Node = Record<string, any>;

function* walk(node: Node, parent?: Node): Generator<[Node, Node]> {
  if (parent && node.type) yield [node, parent];
  for (const child of Object.values(node)) if (child && typeof child === "object") yield* walk(child, node.type ? node : parent);
}

/** The functions that may be given a caught error. Each ends in explain, or shows nothing. */
const takers = /^(explain|codeOf|console\.warn|(this|people)\.refusal|fail|why)$/;

/** Finds code that could show a failure without explain: it reads an error's own text or a code's name, or passes a caught error elsewhere. */
function bypasses(component: string): string[] {
  const nodes = [...walk(parse(component, { modern: true }) as Node)];
  const text = (node: Node): string => component.slice(node.start, node.end);
  const caught = new Set(["err", "error"]);
  const declared = new Set<Node>();
  for (const [node] of nodes) {
    const handler = node.type === "CallExpression" && /\.catch$/.test(text(node.callee)) ? node.arguments[0] : undefined;
    for (const name of [node.param, node.error, handler?.params?.[0]]) if (name?.type === "Identifier") caught.add(name.name);
    for (const name of [node.param, node.error, node.key, ...(node.params ?? []), node.type === "VariableDeclarator" && node.id]) declared.add(name);
  }
  const forbidden = ([node, parent]: [Node, Node]): boolean => {
    if (node.type === "Property" && parent.type === "ObjectPattern") return /^(detail|message)$/.test(node.key.name);
    if (node.type === "CallExpression" && text(node.callee) === "explain") return node.arguments[1]?.type === "ObjectExpression";
    const member = node.type === "MemberExpression";
    if (member && /^Code\[|\.(detail|message|stack)$/.test(text(node))) return text(node) !== "choice.detail"; // a mahjong call's points
    const isError = member ? node.property.name === "error" : node.type === "Identifier" && caught.has(node.name) && parent.property !== node;
    if (!isError || declared.has(node)) return false;
    if (parent.type === "CallExpression") return !takers.test(text(parent.callee));
    if (parent.type === "AssignmentExpression") return !/\berror\b/.test(text(parent.left));
    return !["ThrowStatement", "IfBlock"].includes(parent.type);
  };
  return nodes.filter(forbidden).map(([node]) => text(node));
}

const script = (source: string): string => `<script lang="ts" module>${source}</script>`;

const sources = import.meta.glob<string>(["../**/*.{svelte,ts}", "!../**/*.test.ts", "!../**/{en,zh}.ts", "!./**"], { eager: true, query: "?raw", import: "default" });
const scan = (find: (component: string) => string[]): string[] =>
  Object.entries(sources).flatMap(([file, source]) => find(file.endsWith(".ts") ? script(source) : source).map((code) => `${file}: ${code}`));

test("nothing shows a failure except through explain", () => {
  expect(Object.keys(sources).length).toBeGreaterThan(100);
  const found = scan(bypasses);
  const harmless = [
    "../account/provider.ts: client.state.connection.detail", // goes into a Refused
    "../clip/step.ts: err", // reads the name of a media error
    "../clip/store.ts: err", // these three are in why, which is checked above
    "../clip/store.ts: err.message",
    "../clip/store.ts: Code[code as keyof typeof Code]",
    "../matches/list.svelte.ts: this.error", // clears it
    "../door/refusal.ts: detail", // only chooses between two of the page's own texts
  ];
  expect(found.filter((use) => !harmless.includes(use))).toEqual([]);
});

test.each([
  script("try { f() } catch (e) { toast(String(e)) }"),
  script("f().catch((reason) => toast(`${reason}`))"),
  script("try { f() } catch (e) { shown = e }"),
  script("const { detail } = notice"),
  script("toast(Code[code])"),
  script("explain(err, { 1: (detail) => detail })"),
  "{#await p}{:catch problem}<p>{problem}</p>{/await}",
  "<p>{list.error}</p>",
  "<Door why={connection.detail} />",
])("a planted bypass is found: %s", (component) => {
  expect(bypasses(component)).not.toEqual([]);
});

/** Finds a `name` that reaches the page's text, a label, an avatar or a sentence without playerName. A Sitter's name has been through it. */
function rawNames(component: string): string[] {
  const parents = new Map(walk(parse(component, { modern: true }) as Node));
  const text = (node: Node): string => component.slice(node.start, node.end);
  const isVariable = (node: Node): boolean => node.type === "VariableDeclarator" && node.id.name === "name";
  const hasVariable = [...parents.keys()].some(isVariable); // then its value is checked, and not its uses
  function isRaw(node: Node, parent: Node): boolean {
    if (node.type === "MemberExpression") return node.property.name === "name" && !/^(sitter|who|people\[.*\])!?$/.test(text(node.object));
    const isLabel = parent.property === node || (parent.key === node && !parent.shorthand);
    return node.type === "Identifier" && node.name === "name" && !isLabel && !hasVariable;
  }
  function isShown(node: Node): boolean {
    const parent = parents.get(node);
    const compares = parent?.type === "BinaryExpression" && parent.operator !== "+";
    if (!parent || parent.test === node || compares) return false;
    if (parent.type === "CallExpression" && /^(playerName|nameOf|address)$/.test(text(parent.callee))) return false;
    if (parent.type === "CallExpression" && /^(t|common|matches|challenges|seats|said|toast)$/.test(text(parent.callee))) return parent.arguments[0] !== node || text(parent.callee) === "toast";
    if (parent.type === "Attribute") return /^(title|aria-label|label|says)$/.test(parent.name) || parents.get(parent)!.name === "Avatar";
    if (parent.type === "ExpressionTag" && parents.get(parent)!.type === "Fragment") return true;
    if (isVariable(parent)) return parent.init === node;
    return !/Block$|Statement$/.test(parent.type) && isShown(parent);
  }
  return [...parents].filter(([node, parent]) => isRaw(node, parent) && isShown(node)).map(([node]) => text(node));
}

test("no player's name is shown except through playerName", () => {
  const harmless = [
    // Not a player's name.
    "../Keys.svelte: name",
    "../account/Account.svelte: device.name",
    "../table/River.svelte: name",
    // A name that its owner types or logs in with.
    "../account/Bots.svelte: bot.name",
    "../account/Bots.svelte: made.name",
    "../account/Enter.svelte: settings.name",
    "../account/provider.ts: client.state.player?.name",
    // Translated elsewhere: by the caller, in the same expression, or as a Sitter's.
    "../Avatar.svelte: name",
    "../rematch/words.ts: name",
    "../generic/Generic.svelte: p.name",
    "../matches/Previous.svelte: name",
    "../replay/Again.svelte: name",
    "../replay/Points.svelte: name",
    "../replay/told.ts: other.name",
    "../watch/Watch.svelte: p.name",
  ];
  expect([...new Set(scan(rawNames))].filter((use) => !harmless.includes(use))).toEqual([]);
});

test.each([
  "{#each opponents as { name }}<bdi>{name || other}</bdi>{/each}",
  "<b>{line.name}</b>",
  "<Avatar name={friend.name} />",
  "<Dialog title={seat.name} />",
  script('t("against", { names: seats.map((s) => s.name).join() })'),
  script('const name = by.name; t("left", { name })'),
])("a planted raw name is found: %s", (component) => {
  expect(rawNames(component)).not.toEqual([]);
});
