// Finds mistakes in a game that JavaScript accepts silently. The messages quote nothing of the state.

/** Words that authors use in place of ours. */
const SYNONYMS: [RegExp, string][] = [
  [/players?/, "seats"], [/^(num)?seats$/, "maxseats"], [/^on/, ""], [/^(turn|move|time)(limit|time)?(ms)?$|^timeoutms$/, "limitms"],
  [/^(limit|reserve|increment)$/, "$1ms"], [/^rounds$/, "hands"], [/^(description|rules)$/, "help"], [/^(legal|valid)moves$/, "moves"],
];

/** Reports whether one insertion, deletion, replacement or swap turns a into b. */
function oneEditApart(a: string, b: string): boolean {
  let i = 0;
  while (i < a.length && a[i] === b[i]) i++;
  const sameRest = (skipA: number, skipB: number): boolean => a.slice(i + skipA) === b.slice(i + skipB);
  return sameRest(1, 1) || sameRest(1, 0) || sameRest(0, 1) || (a[i] === b[i + 1] && a[i + 1] === b[i] && sameRest(2, 2));
}

function methodsOf(game: object): string[] {
  const prototype: unknown = Object.getPrototypeOf(game);
  return prototype && prototype !== Object.prototype ? Object.getOwnPropertyNames(prototype) : [];
}

/** Reports whether the source of one of the game's functions, besides the named one, has a text. */
function mentions(game: object, besides: string, text: string): boolean {
  const others = [...Object.keys(game), ...methodsOf(game)].filter((key) => key !== besides).map((key): unknown => Reflect.get(game, key));
  return others.some((f) => typeof f === "function" && String(f).includes(text));
}

/** Reports whether a function's first parameter is named state. */
export function takesStateFirst(member: unknown): boolean {
  return /^[^(]*\(\s*state\b|^(async\s+)?state\s*=>/.test(String(member));
}

/**
 * Describes each key of a game that has no effect. A key in capitals or with a leading underscore is the author's own. So is one that
 * resembles no setting that the game lacks, if it is a function or the game reads it, and any function that the game calls.
 */
export function misspelt(game: object, functions: readonly string[], settings: readonly string[]): string[] {
  const methods = methodsOf(game);
  const known = [...functions, ...settings];
  return [...Object.keys(game), ...methods].filter((key) => !known.includes(key) && !/^_|^[A-Z0-9_]+$/.test(key)).flatMap((key) => {
    const isFunction = methods.includes(key) || typeof Reflect.get(game, key) === "function";
    if (isFunction && mentions(game, key, `.${key}(`)) return [];
    const missing = (isFunction ? functions : settings).filter((name) => !(name in game));
    const plain = key.toLowerCase().replaceAll("_", "");
    const translated = SYNONYMS.reduce((name, [theirs, ours]) => name.replace(theirs, ours), plain);
    const meant = missing.find((name) => name.toLowerCase() === translated) ?? missing.find((name) => oneEditApart(name.toLowerCase(), plain));
    if (meant) return [`"${key}" is not a setting; did you mean "${meant}"? If it is your own, name it "_${key}"`];
    return isFunction || mentions(game, key, `.${key}`) ? [] : [`"${key}" is not a setting. If it is your own, name it "_${key}"`];
  });
}

/** Describes each key of an object of settings that is not among the known ones. */
export function unknownKeys(what: string, object: object, known: readonly string[]): string[] {
  return Object.keys(object).filter((key) => !known.includes(key)).map((key) => `${what}: "${key}" is not a setting; use ${known.join(", ")}`);
}

/** Throws if there are any mistakes, and names all of them. */
export function refuse(mistakes: string[]): void {
  if (mistakes.length > 0) throw new TypeError(mistakes.join("\n"));
}

const WITHOUT_BRACES = /^(async\s*)?\([^)]*\)\s*=>\s*[^\s{]/;

/**
 * Throws if a function that must change the state in place has returned what may be a refusal or a new state. An arrow function
 * without braces cannot help returning a value, such as the length after a push or what it has assigned.
 */
export function checkReturned(name: string, member: unknown, returned: unknown, state: object): void {
  if (returned === undefined || returned === null || returned === true || returned === state) return;
  const incidental = typeof returned === "number" || (returned !== false && contains(state, returned));
  if (incidental && WITHOUT_BRACES.test(String(member))) return;
  const hint = name === "move" ? '; to refuse a move, throw new Reject("reason")' : "";
  throw new TypeError(`${name} must change the state in place and return nothing${hint}`);
}

function contains(value: unknown, part: unknown, depth = 8): boolean {
  return value === part || (depth > 0 && typeof value === "object" && value !== null && Object.values(value).some((member) => contains(member, part, depth - 1)));
}
