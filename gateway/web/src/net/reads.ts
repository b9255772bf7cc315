// The reads that a page on standby makes over HTTP, which needs no session.

import { create, fromBinary, isFieldSet, type DescMessage, type MessageInitShape, type MessageShape } from "@bufbuild/protobuf";
import type { Api } from "./api";

const paths: Record<string, string> = {
  "account.hands": "me/hands", "account.profile": "me", "board.show": "boards", "chat.blocked": "chat/blocked", "friend.list": "friends",
  "ladder.show": "ladder", "match.list": "me/matches", "match.result": "me/matches/result", "player.profile": "players", "queue.list": "queues",
  "room.list": "rooms",
};

export const isRead = (method: string): boolean => Object.hasOwn(paths, method);

/** Calls a method that isRead accepts. Their requests have only numbers, strings and booleans. */
export async function read<Q extends DescMessage, R extends DescMessage>(
  api: Pick<Api, "read">, method: string, request: Q, about: MessageInitShape<Q>, reply: R,
): Promise<MessageShape<R>> {
  const message = create(request, about);
  const given = request.fields.filter((field) => isFieldSet(message, field));
  const query = new URLSearchParams(given.map((field) => [field.jsonName, String((message as Record<string, unknown>)[field.localName])]));
  return fromBinary(reply, await api.read(given.length > 0 ? `${paths[method]}?${query}` : paths[method]!));
}
