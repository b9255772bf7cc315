import type { Page, Place } from "../route.svelte";

const readOnly: readonly Page[] = ["learn", "boards", "rules", "profile", "settings", "person", "replay", "clip"];

/** Whether a screen needs the player's session. The others read over HTTP while another tab or device holds it. */
export const needsSession = ({ page, of }: Place): boolean => (page === "matches" ? of !== "" : !readOnly.includes(page));
