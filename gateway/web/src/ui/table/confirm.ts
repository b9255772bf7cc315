import type { TableState } from "../../model/state";
import { settings } from "../settings.svelte";

/** Whether the player wants to confirm each move at this table before it is sent. */
export const confirms = (table: TableState): boolean => settings.confirm === "always" || (settings.confirm === "matches" && !!table.match);
