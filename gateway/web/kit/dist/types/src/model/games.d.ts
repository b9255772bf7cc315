import type { Answer } from "./state.js";
export { verify } from "./fair.js";
export { mayLeave } from "./offers.js";
export { dealt, paused, shown, sitDown, take } from "./table.js";
export declare const answered: (answer: Answer) => Uint8Array<ArrayBuffer>;
export declare const placed: (point?: {
    x: number;
    y: number;
}) => Uint8Array<ArrayBuffer>;
