// The messages of pkg/cluster/link/linkpb/moderation.proto as JSON, in which 64-bit numbers are strings.

export interface Match { player: string; name: string; account: boolean; banned: boolean }
export interface Score { table: string; hand: number; player: string; name: string; score: string; queue: string; finished_unix_ms: string }
export interface Found { players: Match[]; more: boolean; table?: { table: string; seated: Match[]; scores: Score[] } }

export interface Details {
  player: Match;
  registered_unix_ms: string;
  muted_until_unix_ms: string;
  banned_until_unix_ms: string;
  muted_indefinitely: boolean;
  rating: string;
  score: string;
  hands_played: string;
  hands: Score[];
  next_hands: string;
  sanctions: { at_unix_ms: string; operator: string; action: string }[];
}

export interface Message { number: string; player: string; name: string; text: string; emote: string; at_unix_ms: string; reported: boolean }

export interface Report {
  id: string;
  kind: "lobby" | "direct" | "table" | "room" | "play";
  at_unix_ms: string;
  by: string;
  by_name: string;
  about: string;
  about_name: string;
  reason: string;
  table: string;
  hand: number;
  room: number;
  lines: Message[];
  resolved_unix_ms: string;
  resolution: string;
}

export interface Clip { id: string; player: string; name: string; title: string; bytes: string; at_unix_ms: string }

/** A request for confirmation. act receives the value of the optional field, and may return a secret to show once. */
export interface Question {
  title: string;
  says: string;
  /** The first choice is preselected, so it must be the mildest. One with the value "" cannot be confirmed. */
  field?: { label: string; maxLength?: number; choices?: readonly (readonly [value: string, label: string])[] };
  act: (value: string) => Promise<unknown>;
  reveal?: (result: unknown) => string;
  /** Describes the result. The dialog stays open unless that is empty. */
  outcome?: (result: unknown) => string;
}

export type Sanction = "kick" | "ban" | "unban" | "mute" | "unmute" | "reset" | "remove-name" | "remove-messages";

/** What the moderation pages need from the app. */
export interface Desk {
  acts: boolean; // false in read-only mode
  done: number; // rises after each action, so that pages reload
  confirm: (question: Question) => void;
  sanction: (what: Sanction, player: string, name: string) => void;
}

export const playerPage = (player: string) => `#players/${player}`;
export const tablePage = (table: string) => `#tables/${table}`;
export const evidencePage = (table: string, hand: number) => `#evidence/${table}.${Math.max(1, hand)}`;
