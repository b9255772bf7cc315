import { create, toBinary, type MessageInitShape } from "@bufbuild/protobuf";
import {
  Code, RoomChangeRequestSchema, RoomCreateRequestSchema, RoomEnterRequestSchema, RoomKickRequestSchema, RoomLeaveRequestSchema,
  RoomPublishRequestSchema, RoomReadyRequestSchema, RoomRematchRequestSchema, RoomReplySchema, RoomSeatRequestSchema, RoomSitRequestSchema,
  RoomStartRequestSchema, type LoginReply, type Room, type RoomLeft,
} from "../proto/wire";
import type { Engine } from "./engine";
import { codeOf, Refused } from "./outcome";
import type { Request } from "./request";

/** What can be asked about rooms, each with its request and the refusals by which one that was lost has been done before. */
const asks = {
  create: [RoomCreateRequestSchema, [Code.IN_ROOM]],
  enter: [RoomEnterRequestSchema, [Code.IN_ROOM]],
  rematch: [RoomRematchRequestSchema, [Code.IN_ROOM]],
  leave: [RoomLeaveRequestSchema, [Code.NO_ROOM]],
  ready: [RoomReadyRequestSchema, []],
  seat: [RoomSeatRequestSchema, []],
  change: [RoomChangeRequestSchema, []],
  publish: [RoomPublishRequestSchema, []],
  kick: [RoomKickRequestSchema, [Code.NOT_FOUND]],
  start: [RoomStartRequestSchema, [Code.ALREADY_QUEUED, Code.AT_TABLE]],
  sit: [RoomSitRequestSchema, [Code.ALREADY_QUEUED, Code.AT_TABLE]],
} as const;

export type RoomAsk = keyof typeof asks;
export type RoomWords<What extends RoomAsk> = Omit<MessageInitShape<(typeof asks)[What][0]>, "$typeName" | "number">;

/** What the client knows of its player's room. */
export class Rooms {
  private known: Room | undefined; // with code 0 he is in none
  removal: RoomLeft | undefined; // from the login, until the next room or table

  constructor(private readonly e: Engine) {}

  /** As the cluster said last; undefined = he is in none. */
  get room(): Room | undefined {
    return this.known?.code ? this.known : undefined;
  }

  /** Why he is out of the last one: KICKED, WAS_AWAY; OK = by his own will. */
  get left(): Code {
    return this.known?.left ?? Code.OK;
  }

  loggedIn({ room, leftRoom }: LoginReply): void {
    if (room === 0 && this.known) this.known = { ...this.known, code: 0 };
    this.removal = leftRoom;
  }

  /** Takes in a room, unless a newer one is known. It may bring a ticket, or a table, whose own notice was lost. */
  take(room: Room): void {
    if (this.known && room.revision < this.known.revision) return;
    this.known = room;
    if (room.code !== 0) this.removal = undefined;
    const own = room.members.find((m) => m.player === this.e.player.id);
    this.e.queue.ofRoom(room.play?.correspondence ? 0n : room.ticket, own?.playing ? room.table : 0n);
    this.e.changed();
  }

  ask<What extends RoomAsk>(what: What, words: RoomWords<What>, done: (err: unknown) => void): Request {
    const [schema, before] = asks[what];
    const request = create(schema, words as object) as MessageInitShape<typeof schema> & { number: bigint; code?: number };
    const build = (n: bigint) => {
      request.number = n;
      return toBinary(schema, request as never) as Uint8Array<ArrayBuffer>;
    };
    const dissolves = what === "start" && !!this.room?.play?.correspondence;
    const { queue } = this.e;
    const { announced } = queue;
    this.e.out.changed = true; // see Queue.joining
    return queue.command(`room.${what}`, build, RoomReplySchema, (doubt, err, reply) => {
      if (what === "sit" && err === undefined && queue.announced === announced) queue.table = 0n; // that of the earlier stay; Matched follows
      if (what === "enter" && err === undefined && reply?.room?.ticket !== queue.ticket) queue.ticket = 0n; // the entry has ended it
      if (reply?.room) this.take(reply.room);
      const wayBackClosed = codeOf(err) === Code.ROOM_UNKNOWN && this.removal?.code === request.code;
      if (wayBackClosed && this.removal) this.removal = { ...this.removal, code: 0, host: false };
      // It was done under an earlier login, and the answer was lost.
      const same = what !== "enter" || reply?.room?.code === request.code;
      if (doubt && same && (before as readonly Code[]).includes(codeOf(err))) err = undefined;
      if (doubt && dissolves && codeOf(err) === Code.NO_ROOM) err = new Refused(Code.OUTCOME_UNKNOWN, "the room has closed: the list of matches shows whether its match has started");
      this.e.out.changed = true;
      this.e.later(() => done(err));
    });
  }
}
