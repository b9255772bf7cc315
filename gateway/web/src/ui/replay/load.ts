// Fetches the events and the record of a finished hand, in pages.
import { fromBinary } from "@bufbuild/protobuf";
import { patch } from "../../engine/delta";
import { codeOf } from "../../engine/outcome";
import type { Api } from "../../net/api";
import type { Client } from "../../net/client";
import { EventsReplySchema, type HandEvent, type HandInfo } from "../../proto/replay";
import { Code, HandReplySchema, HandRequestSchema } from "../../proto/wire";

const maxTries = 100; // of one page, while the node replays a long hand
const keepEvery = 32; // a seat's views between two that stay in memory

/** Reads all pages of a source such as "archive/shared?link=…". */
export async function loadEvents(api: Pick<Api, "read">, source: string): Promise<{ hand: HandInfo; events: HandEvent[] }> {
  let hand: HandInfo | undefined;
  const events: HandEvent[] = [];
  for (let total = 1, tries = 0; events.length < total; ) {
    try {
      const page = fromBinary(EventsReplySchema, await api.read(`${source}&deltas=1&from=${events.length}`));
      hand ??= page.hand;
      [total, tries] = [page.total, 0];
      events.push(...page.events);
      if (page.events.length === 0) break;
    } catch (err) {
      if (![Code.BUSY, Code.TOO_OFTEN].includes(codeOf(err)) || ++tries === maxTries) throw err;
      await new Promise((done) => setTimeout(done, 1000));
    }
  }
  expand(events, hand!.opened!.seats.length);
  return { hand: hand!, events };
}

type Payload = () => Uint8Array;
const kept = (bytes: Uint8Array): Payload => () => bytes;
const derived = (base: Payload, delta: Uint8Array): Payload => () => patch(base(), delta);

/** Gives each version with a delta a `game` that is computed when read: all views of a hand may take gigabytes. */
function expand(events: readonly HandEvent[], seats: number): void {
  const none: Uint8Array = new Uint8Array();
  const last = Array.from({ length: seats }, () => ({ bytes: none, get: kept(none), depth: 0 }));
  for (const told of events.flatMap((e) => e.told)) {
    const base = last[told.seats[0] ?? 0]!;
    const bytes = told.delta ? patch(base.bytes, told.delta) : told.game;
    const depth = told.delta ? (base.depth + 1) % keepEvery : 0;
    const get = depth > 0 ? derived(base.get, told.delta!) : kept(bytes);
    Object.defineProperty(told, "game", { get });
    for (const seat of told.seats.length > 0 ? told.seats : last.keys()) last[seat] = { bytes, get, depth };
  }
}

/** Downloads the record from which the cluster replays the hand: a HandArchive. */
export async function loadRecord(client: Pick<Client, "ask">, { table, hand }: HandInfo): Promise<Uint8Array> {
  const first = await client.ask("archive.hand", HandRequestSchema, { table, hand, offset: 0 }, HandReplySchema);
  const record = new Uint8Array(first.size);
  record.set(first.archive);
  for (let offset = first.archive.length; offset < record.length; ) {
    const part = await client.ask("archive.hand", HandRequestSchema, { table, hand, offset }, HandReplySchema);
    if (part.archive.length === 0 || part.sha256.join() !== first.sha256.join()) throw new Error("the record changed during the download");
    record.set(part.archive, offset);
    offset += part.archive.length;
  }
  return record;
}
