// A hand as a file to keep: for people and scripts as JSON, with every event in words of the protocol, or as the cluster's own record.
import { fromBinary, toJson, type JsonValue } from "@bufbuild/protobuf";
import { EventSchema as GomokuSchema } from "../../proto/gomoku";
import { EventSchema, SummarySchema } from "../../proto/mahjong";
import { HandInfoSchema, type HandEvent, type HandInfo } from "../../proto/replay";

/** readable is the hand without anything that only the protocol's definitions explain. By its record, if it has one, it can be uploaded again. */
export function readable(hand: HandInfo, events: readonly HandEvent[], record?: Uint8Array): JsonValue {
  const mahjong = hand.opened!.game === "mahjong";
  const json = (bytes: Uint8Array) => JSON.parse(new TextDecoder().decode(bytes)) as JsonValue;
  const event = hand.opened!.json
    ? json
    : (game: Uint8Array) => (mahjong ? toJson(EventSchema, fromBinary(EventSchema, game)) : toJson(GomokuSchema, fromBinary(GomokuSchema, game)));
  const info = toJson(HandInfoSchema, hand) as Record<string, JsonValue>;
  const rules: JsonValue = hand.opened!.rules.length > 0 ? json(hand.opened!.rules) : {};
  return {
    ...info,
    opened: { ...(info["opened"] as Record<string, JsonValue>), rules },
    summary: mahjong ? toJson(SummarySchema, fromBinary(SummarySchema, hand.summary)) : null, // other games tell it by their last event
    events: events.map(({ atMs, step, told, autoPlay }): JsonValue =>
      autoPlay
        ? { atMs, step, autoPlay: { seat: autoPlay.seat, on: autoPlay.on } }
        : { atMs, step, told: told.map(({ seats, game }) => ({ ...(seats.length > 0 ? { seats } : {}), event: event(game) })) },
    ),
    ...(record ? { record: base64(record) } : {}),
  };
}

export const base64 = (bytes: Uint8Array): string => btoa(Array.from(bytes, (b) => String.fromCharCode(b)).join(""));

/** handsOf finds the hands of a file: one, or one a line. Of what is kept here only the record is uploaded. */
export function handsOf(file: Uint8Array): Uint8Array[] {
  if (file[0] !== 0x7b) return [file]; // no JSON object: the record itself
  const text = new TextDecoder().decode(file);
  const hand = (json: string) => {
    try {
      const { record } = JSON.parse(json) as { record?: unknown };
      return new TextEncoder().encode(record ? JSON.stringify({ record }) : json);
    } catch {
      return undefined;
    }
  };
  const whole = hand(text);
  return whole ? [whole] : text.split("\n").filter((line) => line.trim()).map((line) => hand(line) ?? new TextEncoder().encode(line));
}

/** keep has the browser store a file. */
export function keep(name: string, type: string, content: BlobPart): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
