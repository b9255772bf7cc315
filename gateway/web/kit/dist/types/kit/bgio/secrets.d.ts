export declare const isTree: (value: unknown) => boolean;
/**
 * Reports whether `shown` holds nothing that is kept from a player. Each part of it must be in every view of `seen`, or be a mask:
 * the players who do not see that part of `truth` are shown the same, such as a card's back.
 */
export declare function isCommon(shown: unknown, seen: unknown[], truth: unknown): boolean;
