// Decides which members of a game are optional functions that the worker calls.

import { takesStateFirst } from "./mistakes";

/** The optional functions, with their parameters. */
export const PARAMETERS = {
  moves: ["state", "seat"], bot: ["view", "moves", "random"], timeout: ["table", "state", "seat"], resign: ["table", "state", "seat"], stage: ["state"],
  prompt: ["state", "seat"], phase: ["state"], expire: ["table", "state"], validate: ["table"], unrated: ["state"],
  carry: ["table", "state"], roundOver: ["table", "state"], finished: ["state", "seat"], afterHand: ["table", "state", "ending"],
  signalTo: ["state", "seat"], chatTo: ["state", "seat"],
};
type Name = keyof typeof PARAMETERS;
type Members = Partial<Record<Name | "inventory", unknown>>;

export interface Functions {
  has: Partial<Record<Name, true>>;
  /** The game declares inventories. */
  inventory?: true;
}

const NAMES = Object.keys(PARAMETERS) as Name[];

export const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null && !Array.isArray(value);

/** phase and expire count only together. */
const group = (name: Name): Name[] => (name === "phase" || name === "expire" ? ["phase", "expire"] : [name]);

function needs(name: Name): string {
  const signatures = group(name).map((each) => `${each}(${PARAMETERS[each].join(", ")})`);
  return `${signatures.length > 1 ? "the functions" : "a function"} ${signatures.join(" and ")}`;
}

function fits(game: Members, name: Name): boolean {
  const member = game[name];
  return typeof member === "function" && member.length <= PARAMETERS[name].length && !(PARAMETERS[name][0] === "table" && takesStateFirst(member));
}

/** Returns the functions of PARAMETERS that a game has. It throws for a member that cannot be the function of its name. */
export function findFunctions(game: Members): Functions {
  const found: Functions = { has: {} };
  for (const name of NAMES.filter((each) => game[each])) {
    if (!group(name).every((each) => fits(game, each))) throw new TypeError(`"${name}" needs ${needs(name)}; if it is your own, rename it`);
    found.has[name] = true;
  }
  if (isRecord(game.inventory) && isRecord(game.inventory.initial)) found.inventory = true;
  if (found.has.afterHand && (found.has.carry || found.has.roundOver)) throw new TypeError('"afterHand" replaces "carry" and "roundOver", so the game cannot have both');
  return found;
}
