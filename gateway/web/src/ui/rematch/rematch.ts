// A live rematch with one click for each player. The server offers only a room in which the last table's players meet. Each page
// gets ready there once all of them have come, and the host's page starts.
import type { TableState } from "../../model/state";
import type { Client, ClientState, Told } from "../../net/client";
import { Code, RoomDeclineReplySchema, RoomDeclineRequestSchema, type RematchDeclined, type Room, type RoomPlay } from "../../proto/wire";

/** How long a request or an offer lasts. The server keeps the room open to the table's players for twice as long. */
export const answerWithinMs = 60_000;

/** Ids are strings here, because they are stored as JSON. */
export interface Opponent {
  id: string;
  name: string;
}

/** The player's last live table. */
interface Round {
  table: string;
  opponents: Opponent[]; // without bots
  settings?: Pick<TableState, "game" | "rules" | "hands">; // absent = this browser has not seen the table
  offers: Record<string, number>; // by opponent: when the offer expires
  asked?: string[]; // the opponents of whose request the server has sent a notice
  called: boolean; // room.rematch was sent; the server notifies the opponents only the first time
  room?: number; // code of the room in which that call was made, or to which it has led
  entersRoom?: boolean; // the player has asked while in no room, and has not seen the new one yet
  request?: {
    until: number;
    came: string[]; // the opponents that have been in the room
  };
  readied: boolean; // the request has made the player ready
}

/** What survives a reload. */
interface Saved {
  player: string;
  round?: Round;
  room: number; // code of a room that the player is in only for rematches; 0 = none
}

export interface RematchView {
  stage: "none" | "possible" | "offered" | "waiting" | "starting" | "declined" | "withdrawn" | "left" | "unanswered";
  names: string[]; // of the players that have offered, are awaited, or have ended it
  mayAsk: boolean; // a request would reach every opponent
  opponents: Opponent[];
  room: number; // as in Saved
}

export const hasFailed = ({ stage }: RematchView): boolean => ["declined", "withdrawn", "left", "unanswered"].includes(stage);

export interface Surroundings {
  load(): string | null;
  save(text: string): void;
  /** Shows the lobby in place of a room that the player is leaving, or shows the room. */
  show(page: "lobby" | "room"): void;
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Whether a room would play the same private round again. Only then does a click on Rematch agree to its settings. */
function repeats(play: RoomPlay, settings: Round["settings"]): boolean {
  if (play.queue || play.correspondence || play.openSeats) return false;
  if (play.game !== settings?.game || play.hands !== settings.hands) return false;
  const rules = (JSON.parse(new TextDecoder().decode(play.rules) || "{}") ?? {}) as Record<string, unknown>;
  return Object.entries(rules).every(([name, value]) => same(value, settings.rules[name]));
}

function roundOf({ id, seats, seat, game, rules, hands }: TableState): Round {
  const opponents = seats.filter((s) => s.player !== 0n && s.seat !== seat).map((s) => ({ id: String(s.player), name: s.name }));
  return { table: String(id), opponents, settings: { game, rules, hands }, offers: {}, called: false, readied: false };
}

const absent = (round: Round, room: Room | undefined): Opponent[] => round.opponents.filter(({ id }) => !room?.members.some((m) => String(m.player) === id));

/** The players for whom a request waits: those that have not come, or else the members that cannot start yet. */
function awaited(round: Round, room: Room | undefined, own: bigint | undefined): string[] {
  const missing = absent(round, room);
  const unready = room?.members.filter((m) => m.player !== own && (!m.ready || m.away)) ?? [];
  return (missing.length > 0 ? missing : unready).map(({ name }) => name);
}

/** How a request ends when its time is up. If all were ready, the host has not started, and the host's own page names no player. */
function expired(round: Round, room: Room | undefined, own: bigint | undefined): Pick<RematchView, "stage" | "names"> | undefined {
  const names = awaited(round, room, own);
  const host = room?.members[0];
  if (names.length === 0 && host && host.player !== own) names.push(host.name);
  return names.length > 0 ? { stage: "unanswered", names } : undefined;
}

/** A Svelte store of RematchView. */
export class Rematch {
  readonly #client: Client;
  readonly #page: Surroundings;
  readonly #readers = new Set<(view: RematchView) => void>();
  #view: RematchView = { stage: "none", names: [], mayAsk: false, opponents: [], room: 0 };
  #saved: Saved = { player: "", room: 0 };
  #stored = ""; // #saved as it was last read or written
  #ending: Pick<RematchView, "stage" | "names"> | undefined; // why an opponent has ended the last request or offer
  #room: Room | undefined; // at the previous update
  #calling = false;
  #declining: Promise<void> | undefined; // an unanswered room.decline, which no later call may overtake
  #tried = 0n; // the room's revision at the last call, which is not repeated before the room changes
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(client: Client, page: Surroundings) {
    this.#client = client;
    this.#page = page;
    client.listen((told) => this.#receive(told));
    client.subscribe(() => this.#update());
    const { rematchOffer } = client.state; // the login's offer can arrive before the page has loaded this module
    if (rematchOffer) this.#receive({ case: "rematchOffered", value: rematchOffer });
  }

  subscribe(read: (view: RematchView) => void): () => void {
    this.#readers.add(read);
    read(this.#view);
    return () => this.#readers.delete(read);
  }

  /** Asks for a rematch, or accepts one. */
  async ask(): Promise<void> {
    if (this.#declining) await this.#declining;
    const { round } = this.#saved;
    if (!round || round.request) return;
    if (this.#client.state.ticket && (await this.#client.cancel()) !== Code.OK) return;
    const { room } = this.#client.state;
    const there = round.called && !!room && room.code === round.room;
    round.request = { until: Date.now() + answerWithinMs, came: [] };
    round.room = room?.code;
    round.entersRoom = !room;
    round.called = true;
    this.#ending = undefined;
    this.#tried = 0n;
    if (there) return this.#update();
    await this.#call(async () => {
      const code = await this.#client.room("rematch", { table: BigInt(round.table) });
      if (code !== Code.OK) Object.assign(round, { request: undefined, entersRoom: false, called: false });
      else if (!round.request && !this.#ending) this.#withdraw(round); // the cancellation may have overtaken the offer
    });
  }

  /** Withdraws the player's request, or declines the offers. */
  decline(): void {
    const { round } = this.#saved;
    if (!round || !this.#pending(round)) return;
    this.#ending = undefined;
    this.#withdraw(round);
    this.#update();
  }

  /** Resolves once the opponents know of a decline. A player that has left the table has then asked to leave the rematch's room. */
  async declined(): Promise<void> {
    await this.#declining;
  }

  /** Turns the rematch's room into an ordinary one, whose host decides about bots and settings. */
  openRoom(): void {
    const { round } = this.#saved;
    this.#saved.room = 0;
    this.#ending = undefined;
    if (round) this.#end(round);
    this.#page.show("room");
    this.#leaveTable();
    this.#update();
  }

  #offerers(): Opponent[] {
    const { round } = this.#saved;
    return round?.opponents.filter(({ id }) => (round.offers[id] ?? 0) > Date.now()) ?? [];
  }

  #pending(round: Round): boolean {
    return !!round.request || this.#offerers().length > 0;
  }

  #end(round: Round): void {
    const { joining, room } = this.#client.state;
    const starts = !!round.request && (joining || !!room?.ticket);
    round.request = undefined;
    round.offers = {};
    this.#tried = 0n;
    if (starts) void this.#client.cancel();
  }

  /** Ends the request and the offers, and notifies the opponents. If that fails, their requests expire. */
  #withdraw(round: Round): void {
    this.#end(round);
    const answered = (): void => {
      this.#declining = undefined;
      this.#update();
    };
    this.#declining = this.#client.ask("room.decline", RoomDeclineRequestSchema, { table: BigInt(round.table) }, RoomDeclineReplySchema).then(answered, answered);
  }

  #receive(told: Told): void {
    if (told.case === "rematchOffered" && told.value.by) this.#offered(String(told.value.table), { id: String(told.value.by.player), name: told.value.by.name });
    else if (told.case === "rematchDeclined") this.#declined(told.value);
    else return;
    this.#publish(); // an offer can follow the login so closely that #update still restores what is saved
    this.#update();
  }

  #offered(table: string, by: Opponent): void {
    const saved = this.#saved;
    if (saved.round?.table !== table) saved.round = { table, opponents: [by], offers: {}, called: false, readied: false };
    saved.round.offers[by.id] = Date.now() + answerWithinMs;
    saved.round.asked = [...new Set([...(saved.round.asked ?? []), by.id])];
    if (this.#client.state.room?.play?.queue) this.#withdraw(saved.round); // the player stays with the party
  }

  #declined({ table, player, left }: RematchDeclined): void {
    const { round } = this.#saved;
    const by = round?.opponents.find(({ id }) => id === String(player));
    if (!round || !by || round.table !== String(table)) return;
    if (!this.#pending(round)) return;
    const hadAgreed = by.id in round.offers;
    this.#ending = { stage: left ? "left" : hadAgreed ? "withdrawn" : "declined", names: [by.name] };
    if (left) this.#withdraw(round); // only this player is notified of that
    else this.#end(round);
  }

  #update(): void {
    const { state } = this.#client;
    if (!state.player) return;
    const online = state.connection.stage === "online";
    this.#restore(String(state.player.id), online);
    if (online) {
      this.#followTable(state);
      this.#followRoom(state);
      this.#act(state);
    } else {
      this.#room = undefined; // a new session learns of the room only after its login
    }
    this.#publish();
  }

  /** Reads what an earlier page has saved. While this one is offline, another tab may be playing. */
  #restore(player: string, online: boolean): void {
    if (online && this.#saved.player === player) return;
    this.#stored = this.#page.load() ?? "";
    let saved: Saved | null = null;
    try {
      saved = JSON.parse(this.#stored) as Saved | null;
    } catch {
      // Nothing was saved.
    }
    if (saved?.player === player) {
      if (!same(saved, this.#saved)) this.#saved = saved;
    } else if (this.#saved.player !== player) {
      this.#saved = { player, room: 0 };
    }
  }

  #followTable({ bound, table }: ClientState): void {
    const saved = this.#saved;
    if (bound === 0n || saved.round?.table === String(bound)) return;
    const hasFixedSeats = table?.id === bound && !table.chairs;
    saved.round = hasFixedSeats ? roundOf(table) : undefined;
    this.#ending = undefined;
  }

  #followRoom({ room, table }: ClientState): void {
    const before = this.#room;
    const { round } = this.#saved;
    this.#room = room;
    const switched = !!before && !!room && room.code !== before.code && room.playRevision !== before.playRevision; // not just a renewed code
    if (switched || (before && !room)) this.#saved.room = 0;
    if (!round || room === before) return;
    if (round.request && (!room || switched)) this.#withdraw(round); // the player has left the rematch's room
    if (round.entersRoom && room) {
      round.entersRoom = false;
      this.#saved.room = round.room = room.code;
    }
    // A member gets at most one notice of another's request, but sees that player get ready. After the member has left the table, that
    // is an offer only from a player who has asked before. The others are just getting ready on the room's own page.
    const atTable = String(table?.id) === round.table;
    for (const { id } of round.opponents) {
      if (!atTable && !round.asked?.includes(id)) continue;
      const readyIn = (r: Room | undefined): boolean => !!r?.members.some((m) => String(m.player) === id && m.ready);
      if (readyIn(room) && !readyIn(before)) round.offers[id] = Date.now() + answerWithinMs;
      if (readyIn(before) && !readyIn(room) && !round.request) delete round.offers[id];
    }
  }

  #act(state: ClientState): void {
    const { round } = this.#saved;
    const { room } = state;
    const idle = !round?.request && state.bound === 0n && !state.table && !room?.ticket;
    const mayCall = !this.#calling && !this.#declining;
    if (room && room.code === this.#saved.room && idle && !this.#declining) {
      this.#saved.room = 0;
      void this.#client.room("leave", {});
      this.#page.show("lobby");
    } else if (round?.request && mayCall) {
      this.#advance(round, round.request, state);
    } else if (round?.readied && room && mayCall) {
      this.#setReady(round, room, false);
    }
  }

  /** Takes the next step toward the start, or gives up. */
  #advance(round: Round, request: NonNullable<Round["request"]>, state: ClientState): void {
    const { room, player } = state;
    if (room?.ticket) return this.#leaveTable();
    const missing = absent(round, room);
    const gone = room ? missing.filter(({ id }) => request.came.includes(id)).map(({ name }) => name) : [];
    if (gone.length > 0 || Date.now() >= request.until) {
      this.#ending = gone.length > 0 ? { stage: "left", names: gone } : expired(round, room, player?.id);
      this.#withdraw(round);
      return this.#act(state);
    }
    if (!room?.play) return; // after a reload, it follows the login
    if (!repeats(room.play, round.settings)) return this.openRoom();
    request.came = round.opponents.filter((opponent) => !missing.includes(opponent)).map(({ id }) => id);
    // While an opponent is missing, being ready would let a host with another client start with a bot in that seat.
    if (missing.length > 0) return;
    if (!room.members.some((m) => m.player === player?.id && m.ready)) return this.#setReady(round, room, true);
    if (!room.members.every((m) => m.ready && !m.away && !m.playing)) return;
    if (room.members[0]?.player === player?.id) this.#start(round, room);
    this.#leaveTable();
  }

  #setReady(round: Round, room: Room, ready: boolean): void {
    if (this.#tried === room.revision) return;
    this.#tried = room.revision;
    round.readied = ready;
    if (!room.ticket) void this.#call(() => this.#client.room("ready", { playRevision: room.playRevision, not: !ready }));
  }

  #start(round: Round, room: Room): void {
    if (this.#tried === room.revision) return;
    this.#tried = room.revision;
    void this.#call(async () => {
      const code = await this.#client.room("start", { minMembers: room.members.length });
      const failed = code !== Code.OK && code !== Code.ROOM_UNREADY; // with ROOM_UNREADY, the room has just changed
      if (failed && round.request) this.#withdraw(round);
    });
  }

  #leaveTable(): void {
    if (String(this.#client.state.table?.id) === this.#saved.round?.table) void this.#client.leave();
  }

  async #call(work: () => Promise<unknown>): Promise<void> {
    this.#calling = true;
    this.#publish();
    await work();
    this.#calling = false;
    this.#update();
  }

  #stage({ room, player }: ClientState): Pick<RematchView, "stage" | "names"> {
    const { round } = this.#saved;
    if (!round || room?.play?.queue) return { stage: "none", names: [] };
    if (round.request) {
      const names = room?.ticket ? [] : awaited(round, room, player?.id);
      return { stage: names.length > 0 ? "waiting" : "starting", names };
    }
    const offerers = this.#offerers();
    if (offerers.length > 0) return { stage: "offered", names: offerers.map(({ name }) => name) };
    return this.#ending ?? { stage: this.#mayAsk() ? "possible" : "none", names: [] };
  }

  #mayAsk(): boolean {
    const { round } = this.#saved;
    const { room } = this.#client.state;
    if (!round || this.#pending(round) || this.#ending?.stage === "left") return false;
    const hasCompany = round.opponents.length > 0 || !!room;
    const reachesAll = !round.called || absent(round, room).length === 0;
    return hasCompany && reachesAll;
  }

  #publish(): void {
    const { round, room } = this.#saved;
    const text = JSON.stringify(this.#saved);
    if (text !== this.#stored) this.#page.save(text);
    this.#stored = text;

    clearTimeout(this.#timer);
    const deadlines = [round?.request?.until ?? 0, ...Object.values(round?.offers ?? {})].filter((at) => at > Date.now());
    if (deadlines.length > 0) this.#timer = setTimeout(() => this.#update(), Math.min(...deadlines) - Date.now());

    const view = { ...this.#stage(this.#client.state), mayAsk: this.#mayAsk(), opponents: round?.opponents ?? [], room };
    if (same(view, this.#view)) return;
    this.#view = view;
    for (const read of this.#readers) read(view);
  }
}
