// A script may use any name that its api number does not know. So a new member of a game needs a new number, and the lists of a released number never grow.
import { expect, test } from "vitest";
import { findFunctions, type Api } from "./functions";
import { answer, description, type Game } from "./rules";

const RELEASED = [
  "setup", "active", "move", "view", "result", "moves", "bot", "timeout", "resign", "stage", "prompt", "phase", "expire", "validate", "unrated",
  "carry", "roundOver", "finished", "afterHand", "encode", "warnings", "options", "partialMoves", "name", "title", "help", "minSeats", "maxSeats",
  "version", "scoring", "limitMs", "reserveMs", "incrementMs", "hands", "teams", "absence", "untimedRooms", "hiddenClocks", "noSpectators",
  "botStrength", "openSeats", "drawOffers", "perfectInformation", "inventory",
];
const RELEASED_IN_INVENTORY = ["initial", "change", "hostedChanges"];

/** The members that came after release 0.8.0, by the api number that knows them. */
const ADDED: Record<Api, string[]> = { 1: [], 2: [], 3: ["inventory.fill"] };

/** Returns `target`, but notes each member that is read or looked for. */
function watched<T extends object>(target: T, names: Set<string | symbol>): T {
  return new Proxy(target, {
    get(_, name) {
      names.add(name);
      return Reflect.get(target, name);
    },
    has(_, name) {
      names.add(name);
      return Reflect.has(target, name);
    },
  });
}

/** Makes every request of a game with further members. Returns the replies without their warnings, and the members that were read. */
async function play(api: Api, inGame = {}, inInventory = {}) {
  const [ofGame, ofInventory] = [new Set<string>(), new Set<string>()];
  const game = watched<Game<{ over: boolean }>>({
    name: "test", minSeats: 2,
    inventory: api === 1 ? undefined : watched({ initial: { coins: 0 }, change: (inventory: object) => inventory, ...inInventory }, ofInventory),
    setup: () => ({ over: false }),
    active: () => true,
    move(_table, state) {
      state.over = true;
    },
    view: (state) => state,
    result: (state) => state.over && [1, 0],
    ...inGame,
  }, ofGame);
  const found = findFunctions(game, api);
  const lines = [description(game, found)];
  const request = { id: 1, seats: 2, dealer: 0, version: 1, options: {}, seed: "00", seat: 0, move: 1, inventory: {}, players: [{ inventory: {} }] };
  for (const op of ["setup", "check", "validate", "bot", "move", "timeout", "resign", "expire", "conclude", "inventory"]) {
    lines.push(await answer(game, JSON.stringify({ ...request, op, state: { over: false } }), found));
  }
  const replies = lines.map((line): object => {
    const reply = JSON.parse(line) as { error?: string };
    return { ...reply, warnings: undefined, error: !!reply.error };
  });
  return { replies, ofGame, ofInventory };
}

test.each<Api>([1, 2, 3])("api %i gives a meaning only to its own members", async (api) => {
  const usual = await play(api);
  expect([...usual.ofGame]).toEqual(expect.arrayContaining(RELEASED));
  const meaningful = new Set<string>();
  for (const value of [true, 7, "text", { own: 1 }, () => true]) {
    const note = async (name: string, inGame: object, inInventory: object): Promise<void> => {
      const replies = await play(api, inGame, inInventory).then((played) => played.replies, () => usual.replies); // a refusal gives no meaning
      if (JSON.stringify(replies) !== JSON.stringify(usual.replies)) meaningful.add(name);
    };
    for (const name of usual.ofGame) if (!RELEASED.includes(name)) await note(name, { [name]: value }, {});
    for (const name of usual.ofInventory) if (!RELEASED_IN_INVENTORY.includes(name)) await note(`inventory.${name}`, {}, { [name]: value });
  }
  expect([...meaningful]).toEqual(ADDED[api]);
});
