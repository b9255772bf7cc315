/** Returns the spectators' view, and a warning if it has treated them as a seat. `view` must use a new copy of the state each time. */
export declare function publicView(view: (seat: number) => unknown, seats: number): Promise<{
    shown: unknown;
    warning?: string;
}>;
