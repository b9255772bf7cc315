/**
 * How a script's names are read. With 2, a documented name always means its function. With 1, it may be a helper of the game. 3 adds Inventory.fill.
 * A new member gets its meaning only under a new number, because a released game may have one of that name.
 */
export type Api = 1 | 2 | 3;
/** The functions that came after release 0.3.0, with their parameters. An older script may have helpers of these names. */
export declare const PARAMETERS: {
    prompt: string[];
    phase: string[];
    expire: string[];
    validate: string[];
    unrated: string[];
    carry: string[];
    roundOver: string[];
    finished: string[];
    afterHand: string[];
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
/** Returns the functions of PARAMETERS that a game has. */
export declare function findFunctions(game: Members, api?: Api): Functions;
export declare const isRecord: (value: unknown) => value is Record<string, unknown>;
export {};
