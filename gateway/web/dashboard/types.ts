// What the gateway sends; package gateway/dashboard says what each field means.
export interface Sample {
  number: number;
  at_ms: number;
  clients: number;
  calls: number;
  p50_us: number;
  p99_us: number;
  resent: number;
  unknown: number;
  tables: number;
  matches: number;
  waiting: number;
  unsettled: number;
  stale: boolean;
}

export interface View {
  gateway: string;
  most: number;
  play?: string;
  demo: boolean;
  autoscales?: boolean;
  hold: boolean;
  next: string;
  gateways: { name: string; clients: number; down: string; silent_ms: number; drained: boolean }[];
  nodes: Node[];
  queues: Queue[];
  tables: Table[];
  matches: Table[];
  events: Happening[];
  full?: string[];
  nodes_wanted?: { count: number; reason: "measuring" | "minimum" | "demand" | "recent" | "surplus" | "replicating" | "falling"; seated: number; waiting: number };
}

/** Health is health.Result of package pkg/admin/health. */
export interface Health {
  healthy: boolean;
  problems: { severity: string; where: string[]; what: string; since: string; runbook: string }[];
  unchecked: { where: string; why: string }[];
}

export interface Node {
  name: string;
  zone: string;
  linked: boolean;
  stopped: boolean;
  draining: boolean;
  silent_ms: number;
  old_ms: number;
  why: string;
  cpu: number;
  heap_bytes: number;
  free_bytes: number;
  sync_us: number;
  tables: number;
  groups: Group[];
  database_problem?: string;
  redis_problem?: string;
  calls: number;
  mean_us: number;
  p99_us: number;
  errors: number;
  in_flight: number;
  outlier: boolean;
  load: number;
  load_resource: string;
  load_game: string;
  weight: number;
}

export interface Group {
  group: number;
  does: "leads" | "follows" | "behind" | "joins" | "halted" | "down";
  term: number;
  behind: number;
}

export interface Queue {
  queue: string;
  mode: string;
  stake: number;
  waiting: number;
  playing: number;
  wait_ms: number;
  correspondence: boolean;
}

export interface Table {
  version?: number; // of the game
  id: string;
  shard: number;
  node: string;
  queue: string;
  game: string;
  hand: number;
  hands: number;
  phase: string;
  unwatched?: boolean;
  seats: { player: string; name: string }[];
}

export interface Happening {
  number: number;
  at_ms: number;
  kind: string;
  node: string;
  group: number;
  term: number;
  groups: number;
  reason?: string;
  took_us: number;
  resent: number;
  unknown: number;
}
