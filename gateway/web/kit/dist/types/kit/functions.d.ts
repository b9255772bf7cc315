/** The optional functions, with their parameters. */
export declare const PARAMETERS: {
    moves: string[];
    bot: string[];
    timeout: string[];
    resign: string[];
    stage: string[];
    prompt: string[];
    phase: string[];
    expire: string[];
    validate: string[];
    unrated: string[];
    carry: string[];
    roundOver: string[];
    finished: string[];
    afterHand: string[];
    signalTo: string[];
    chatTo: string[];
};
type Name = keyof typeof PARAMETERS;
type Members = Partial<Record<Name | "inventory", unknown>>;
export interface Functions {
    has: Partial<Record<Name, true>>;
    /** The game declares inventories. */
    inventory?: true;
}
export declare const isRecord: (value: unknown) => value is Record<string, unknown>;
/** Returns the functions of PARAMETERS that a game has. It throws for a member that cannot be the function of its name. */
export declare function findFunctions(game: Members): Functions;
export {};
