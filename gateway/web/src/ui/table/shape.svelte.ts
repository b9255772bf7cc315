import { MediaQuery } from "svelte/reactivity";

/** Shape is how a table is laid out: by the room that the window has. */
export type Shape = "wide" | "portrait" | "landscape";

const low = new MediaQuery("(max-height: 499px)", false);
const narrow = new MediaQuery("(max-width: 599px)", false);

const tiny = new MediaQuery("(max-height: 739px) and (max-width: 599px)", false);

const short = new MediaQuery("(max-height: 859px)", false);

/** mid tells whether a question has to be lower than on a large screen. */
export const mid = (): boolean => narrow.current || short.current;

/** brief tells whether a question has room for its shortest form alone. */
export const brief = (): boolean => low.current || tiny.current;

export const shape = (): Shape => (low.current ? "landscape" : narrow.current ? "portrait" : "wide");

/** tight tells whether the chat leaves a table only the upper part of a short phone. */
export const isTight = (chatting: boolean | undefined): boolean => !!chatting && shape() === "portrait" && brief();

/** rivers says how many tiles a river has beside each other and below each other: the own one, and that of a neighbour. */
export const rivers: Record<Shape | "tight", { flat: [number, number]; side: [number, number] }> = {
  wide: { flat: [8, 3], side: [4, 5] },
  portrait: { flat: [8, 2], side: [3, 5] },
  tight: { flat: [19, 1], side: [6, 3] },
  landscape: { flat: [10, 2], side: [5, 4] },
};
