// Decides which members of a game are optional functions that the worker calls.

import { calls, isHelper, takesStateFirst } from "./mistakes";

/**
 * How a script's names are read. With 2, a documented name always means its function. With 1, it may be a helper of the game. 3 adds Inventory.fill.
 * A new member gets its meaning only under a new number, because a released game may have one of that name.
 */
export type Api = 1 | 2 | 3;

/** The functions that came after release 0.3.0, with their parameters. An older script may have helpers of these names. */
export const PARAMETERS = {
  prompt: ["state", "seat"], phase: ["state"], expire: ["table", "state"], validate: ["table"], unrated: ["state"],
  carry: ["table", "state"], roundOver: ["table", "state"], finished: ["state", "seat"], afterHand: ["table", "state", "ending"],
};
type Name = keyof typeof PARAMETERS;
type Members = Partial<Record<Name | "inventory", unknown>>;

export interface Functions {
  has: Partial<Record<Name, true>>;
  /** A result of prompt that does not resemble a Prompt comes from a helper, and is ignored. */
  promptMayBeHelper: boolean;
  /** The game declares inventories. An older script may have a constant or a helper named inventory. */
  inventory?: true;
  /** The declaration asks for Inventory.fill. */
  fill?: true;
  warnings: string[];
}

const NAMES = Object.keys(PARAMETERS) as Name[];
const DECLARE = "call serve(game, { api: 2 })";

/** Returns the functions of PARAMETERS that a game has. */
export function findFunctions(game: Members, api: Api = 1): Functions {
  if (api === 2 || api === 3) return declared(game, api);
  if (api === 1) return inferred(game);
  throw new TypeError(`this version of teahouse-client supports api 1 to 3, not ${JSON.stringify(api)}`);
}

export const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null && !Array.isArray(value);

/** phase and expire count only together. */
const group = (name: Name): Name[] => (name === "phase" || name === "expire" ? ["phase", "expire"] : [name]);

function needs(name: Name): string {
  const signatures = group(name).map((each) => `${each}(${PARAMETERS[each].join(", ")})`);
  return `${signatures.length > 1 ? "the functions" : "a function"} ${signatures.join(" and ")}`;
}

function callable(game: Members, name: Name): boolean {
  return group(name).every((each) => typeof game[each] === "function" && game[each].length <= PARAMETERS[each].length);
}

function declared(game: Members, api: Api): Functions {
  const found: Functions = { has: {}, promptMayBeHelper: false, warnings: [] };
  for (const name of NAMES.filter((each) => game[each])) {
    if (!callable(game, name)) throw new TypeError(`"${name}" needs ${needs(name)}; if it is your own, rename it`);
    found.has[name] = true;
    if (PARAMETERS[name][0] === "table" && takesStateFirst(game[name])) found.warnings.push(`"${name}" gets the table first; it needs ${needs(name)}`);
  }
  if (isRecord(game.inventory) && isRecord(game.inventory.initial)) declareInventory(found, game.inventory, api);
  if (found.has.afterHand && (found.has.carry || found.has.roundOver)) throw new TypeError('"afterHand" replaces "carry" and "roundOver", so the game cannot have both');
  return found;
}

function declareInventory(found: Functions, { fill }: Record<string, unknown>, api: Api): void {
  found.inventory = true;
  if (api < 3) {
    if (fill === true) throw new TypeError('inventory: "fill" needs serve(game, { api: 3 })');
    return;
  }
  if (fill !== undefined && typeof fill !== "boolean") throw new TypeError('inventory: "fill" must be true or false; if it is your own, rename it');
  if (fill) found.fill = true;
}

/** Reads a script as release 0.5.0 did, and warns wherever its source text decides. Later functions need api 2. */
function inferred(game: Members): Functions {
  const found: Functions = { has: {}, promptMayBeHelper: false, warnings: [] };
  const unfit = (name: Name): number => found.warnings.push(`"${name}" is ignored; it needs ${needs(name)}`);
  const unclear = (name: Name, effect = "is ignored"): number =>
    found.warnings.push(`"${name}" ${effect}, because the game calls something of that name. If it is a helper, rename it. If Teahouse should call it, ${DECLARE}`);

  for (const name of ["prompt", "phase", "expire", "validate", "unrated"] as const) {
    if (!game[name]) continue;
    if (!callable(game, name)) unfit(name);
    else if (name === "validate" && calls(game, /\b(this|game)\.validate\((?!\s*(table|t)\s*\))/)) unclear(name);
    else found.has[name] = true;
  }
  found.promptMayBeHelper = !!found.has.prompt && calls(game, /\.prompt\(/);
  if (found.promptMayBeHelper) unclear("prompt", "may be ignored");

  for (const name of ["carry", "roundOver", "finished"] as const) {
    const member = game[name];
    if (typeof member !== "function") continue;
    const countFits = name === "finished" ? member.length === 0 || member.length === 2 : member.length <= 2;
    const orderFits = name === "finished" || !takesStateFirst(member);
    if (isHelper(game, name)) {
      if (countFits) unclear(name);
    } else if (countFits && orderFits) found.has[name] = true;
    else unfit(name);
  }
  if (typeof game.afterHand === "function") found.warnings.push(`"afterHand" is ignored. If it is a helper, rename it. If Teahouse should call it, ${DECLARE}`);
  return found;
}
