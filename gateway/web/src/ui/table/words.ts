import { texts } from "../texts";
import { en } from "./en";
import { zh } from "./zh";

/** t says the words of the table. */
export const t = texts(en, zh);

export const suitOf = (kind: number) => Math.floor(kind / 9);
export const suitName = (suit: number) => t(`suit${suit as 0 | 1 | 2}`);
export const tileName = (kind: number) => t("tile", { rank: t(`rank${((kind % 9) + 1) as 1}`), suit: suitName(suitOf(kind)) });
export const tileNames = (kinds: readonly number[]) => kinds.map(tileName).join(t("listed"));

/** The columns of a gomoku board have letters, and its rows count from the top, as in the terminal client. */
export const columnName = (x: number): string => String.fromCharCode(65 + x);
export const pointName = ({ x, y }: { x: number; y: number }): string => `${columnName(x)}${y + 1}`;

/** titleName is the name of a winning hand: Win.title. */
export const titleName = (title: string) => (Object.hasOwn(en, title) ? t(title as "pinghu") : title);
export const fanName = (fan: number) => (Object.hasOwn(en, `fan${fan}`) ? t(`fan${fan as 1}`) : String(fan));
