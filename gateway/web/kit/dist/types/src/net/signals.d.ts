import { SignalsDropped_Reason, type Signal, type SignalsDropped } from "../proto/wire.js";
export type DropReason = Exclude<keyof typeof SignalsDropped_Reason, "REASON_UNSPECIFIED">;
export type SignalNews = {
    kind: "signal";
    value: unknown;
    seat: number;
    kept: boolean;
} | {
    kind: "cleared";
    seat: number;
} | {
    kind: "dropped";
    reason: DropReason;
    count: number;
};
export declare class Signals {
    private readonly announce;
    private readonly listeners;
    private kept;
    private bytes;
    /** `announce` runs before listeners get a message from the gateway. */
    constructor(announce: () => void);
    /** Adds a listener, and first passes it the kept signals so far. */
    listen(run: (news: SignalNews) => void): () => void;
    received({ seat, value, clear, number }: Signal): void;
    dropped({ reason, count }: SignalsDropped): void;
    keep(seat: number, text: string): void;
    forget(seat: number): void;
    /** Voids the kept signals of all seats, because another hand or table is shown. Listeners learn it before they see that. */
    end(): void;
    private tell;
}
