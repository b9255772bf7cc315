import { type MessageInitShape } from "@bufbuild/protobuf";
import { Code, type LoginReply, type Room, type RoomLeft } from "../proto/wire.js";
import type { Engine } from "./engine.js";
import type { Request } from "./request.js";
/** What can be asked about rooms, each with its request and the refusals by which one that was lost has been done before. */
declare const asks: {
    readonly create: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomCreateRequest>, readonly [Code.IN_ROOM]];
    readonly enter: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomEnterRequest>, readonly [Code.IN_ROOM]];
    readonly rematch: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomRematchRequest>, readonly [Code.IN_ROOM]];
    readonly leave: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomLeaveRequest>, readonly [Code.NO_ROOM]];
    readonly ready: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomReadyRequest>, readonly []];
    readonly seat: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomSeatRequest>, readonly []];
    readonly change: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomChangeRequest>, readonly []];
    readonly publish: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomPublishRequest>, readonly []];
    readonly kick: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomKickRequest>, readonly [Code.NOT_FOUND]];
    readonly start: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomStartRequest>, readonly [Code.ALREADY_QUEUED, Code.AT_TABLE]];
    readonly sit: readonly [import("@bufbuild/protobuf/codegenv2").GenMessage<import("../proto/wire.js").RoomSitRequest>, readonly [Code.ALREADY_QUEUED, Code.AT_TABLE]];
};
export type RoomAsk = keyof typeof asks;
export type RoomWords<What extends RoomAsk> = Omit<MessageInitShape<(typeof asks)[What][0]>, "$typeName" | "number">;
/** What the client knows of its player's room. */
export declare class Rooms {
    private readonly e;
    private known;
    removal: RoomLeft | undefined;
    constructor(e: Engine);
    /** As the cluster said last; undefined = he is in none. */
    get room(): Room | undefined;
    /** Why he is out of the last one: KICKED, WAS_AWAY; OK = by his own will. */
    get left(): Code;
    loggedIn({ room, leftRoom }: LoginReply): void;
    /** Takes in a room, unless a newer one is known. It may bring a ticket, or a table, whose own notice was lost. */
    take(room: Room): void;
    ask<What extends RoomAsk>(what: What, words: RoomWords<What>, done: (err: unknown) => void): Request;
}
export {};
