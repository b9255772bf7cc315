// What people choose, kept in this browser. Components read and write the properties of settings; the page
// and other tabs follow at once.
import type { Language } from "./texts/say";

const storeName = "teahouse.settings";

/** Every setting with its values; the first is the default. A number is a share of 100. */
const choices = {
  theme: ["auto", "night", "day"],
  language: ["auto", "en", "zh"],
  motion: ["normal", "fast", "off"],
  sound: [70, 0, 100],
  effects: [true, false],
  voice: [false, true], // says the calls
  tiles: ["upright", "turned"], // the rivers of the others
  numerals: ["auto", true, false], // in the corner of each tile; auto = unless the page is in Chinese
  discard: ["auto", "once", "twice"], // taps; auto = two on a touch screen
  confirm: ["off", "matches", "always"], // where a move is confirmed before it is sent
  hints: [true, false],
  sort: [true, false],
  voids: ["right", "sorted"], // where tiles of the void suit stand
  chat: [true, false], // what is said at the table shows at once
  notify: [false, true], // of a table that was found
} as const;

type Widen<T> = T extends boolean ? boolean : T extends number ? number : T;
export type Settings = { -readonly [K in keyof typeof choices]: Widen<(typeof choices)[K][number]> } & {
  name: string; // of the guest
  wish: Wish | null;
};

/** Wish is what was played last. */
export interface Wish {
  queue: string;
  mode: string;
  stake: number;
  hands: number;
}

/** read takes what is valid of a stored text, and defaults for the rest. */
export function read(stored: string | null): Settings {
  let given: Record<string, unknown> = {};
  try {
    given = Object(JSON.parse(stored ?? "{}"));
  } catch {
    // Somebody else's text: the defaults do.
  }
  const result: Record<string, unknown> = {};
  for (const [key, values] of Object.entries(choices) as [string, readonly unknown[]][]) {
    const value = given[key];
    const share = typeof values[0] === "number" && typeof value === "number" && value >= 0 && value <= 100;
    result[key] = share || values.includes(value) ? value : values[0];
  }
  if (given.marks === true) result.numerals = true; // its name in earlier releases
  result.name = typeof given.name === "string" ? given.name.slice(0, 32) : "";
  const wish = Object(given.wish) as Wish;
  const valid = typeof wish.queue === "string" && typeof wish.mode === "string" && wish.stake > 0 && wish.hands > 0;
  result.wish = valid ? { queue: wish.queue, mode: wish.mode, stake: wish.stake, hands: wish.hands } : null;
  return result as unknown as Settings;
}

function stored(): string | null {
  try {
    return localStorage.getItem(storeName);
  } catch {
    return null; // forbidden in this browser: settings last as long as the page
  }
}

export const settings = $state(read(stored()));

/** speaks is the language that the page is in. */
export function speaks(): Language {
  if (settings.language !== "auto") return settings.language;
  return globalThis.navigator?.language?.startsWith("zh") ? "zh" : "en";
}

/** Whether tiles show their number. */
export const numerals = (): boolean => (settings.numerals === "auto" ? speaks() !== "zh" : settings.numerals);

/** keep stores the settings from now on, and follows other tabs; it belongs into one component's script. */
export function keep(): void {
  $effect(() => {
    const text = JSON.stringify(settings);
    try {
      if (text !== localStorage.getItem(storeName)) localStorage.setItem(storeName, text);
    } catch {
      // As in stored.
    }
  });
  $effect(() => {
    const follow = (e: StorageEvent) => {
      if (e.key === storeName) Object.assign(settings, read(e.newValue));
    };
    addEventListener("storage", follow);
    return () => removeEventListener("storage", follow);
  });
}
