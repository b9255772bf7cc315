import { createContext } from "svelte";

/** What the header needs to know about leaving its table. */
export interface Exit {
  readonly local: boolean; // the table exists in this page only
  readonly quits: boolean; // leaving ends the round
  leave(): void;
  readonly resign?: () => void; // asks whether to give up a correspondence match
  readonly unread?: number; // chat messages of a correspondence match
  readonly allUnread?: number; // these, and those of every other conversation
  readonly chatting?: boolean; // the chat is open
}

export const [exitOf, onExit] = createContext<Exit>();
