import type { GenEnum, GenFile, GenMessage } from "@bufbuild/protobuf/codegenv2";
import type { Message } from "@bufbuild/protobuf";
/**
 * Describes the file pkg/wire/wirepb/archive.proto.
 */
export declare const file_pkg_wire_wirepb_archive: GenFile;
/**
 * HandArchive contains every hidden tile of its hand, so it is released only after the round. Unless the game
 * has open replays, a player's copy has only the answers and timeouts of one seat, and cannot be replayed.
 *
 * @generated from message teahouse.v1.HandArchive
 */
export type HandArchive = Message<"teahouse.v1.HandArchive"> & {
    /**
     * 1, or 2 for an uploaded hand: see plain
     *
     * @generated from field: uint32 version = 1;
     */
    version: number;
    /**
     * @generated from field: uint64 table = 2;
     */
    table: bigint;
    /**
     * @generated from field: uint32 hand = 3;
     */
    hand: number;
    /**
     * the table just before the deal, without its secret
     *
     * @generated from field: bytes snapshot = 4;
     */
    snapshot: Uint8Array;
    /**
     * the seed of this hand's deal, 32 bytes; empty in the copy of one seat
     *
     * @generated from field: bytes seed = 5;
     */
    seed: Uint8Array;
    /**
     * @generated from field: repeated teahouse.v1.ArchiveEntry entries = 6;
     */
    entries: ArchiveEntry[];
    /**
     * replaces snapshot in version 2
     *
     * @generated from field: teahouse.v1.PlainHand plain = 7;
     */
    plain?: PlainHand | undefined;
    /**
     * the cluster's own copy of the events; never in a download
     *
     * @generated from field: bytes transcript = 8;
     */
    transcript: Uint8Array;
    /**
     * in a round that may exceed 16 hands: as Revealed.seed
     *
     * @generated from field: bytes committed_seed = 9;
     */
    committedSeed: Uint8Array;
    /**
     * with committed_seed: as Revealed.nonces
     *
     * @generated from field: repeated bytes nonces = 10;
     */
    nonces: Uint8Array[];
};
/**
 * Describes the message teahouse.v1.HandArchive.
 * Use `create(HandArchiveSchema)` to create a new message.
 */
export declare const HandArchiveSchema: GenMessage<HandArchive>;
/**
 * PlainHand is the deal of a hand that was not played at one of the cluster's tables. In its entries, MOVE is
 * an answer whose command is only the move, TIMER is a timeout, BOT is an auto-play answer, and OTHER is an
 * automatic step of the game.
 *
 * @generated from message teahouse.v1.PlainHand
 */
export type PlainHand = Message<"teahouse.v1.PlainHand"> & {
    /**
     * @generated from field: string game = 1;
     */
    game: string;
    /**
     * @generated from field: uint32 game_version = 2;
     */
    gameVersion: number;
    /**
     * the complete rule set, JSON
     *
     * @generated from field: bytes rules = 3;
     */
    rules: Uint8Array;
    /**
     * @generated from field: uint32 dealer = 4;
     */
    dealer: number;
    /**
     * @generated from field: uint32 stake = 5;
     */
    stake: number;
    /**
     * round totals before this hand, by seat, without the stake
     *
     * @generated from field: repeated int64 totals = 6;
     */
    totals: bigint[];
    /**
     * replaces the seed; in the game's own format
     *
     * @generated from field: bytes wall = 7;
     */
    wall: Uint8Array;
    /**
     * 0 = the game's maximum
     *
     * @generated from field: uint32 seats = 8;
     */
    seats: number;
};
/**
 * Describes the message teahouse.v1.PlainHand.
 * Use `create(PlainHandSchema)` to create a new message.
 */
export declare const PlainHandSchema: GenMessage<PlainHand>;
/**
 * ArchiveEntry is one command that changed the table.
 *
 * @generated from message teahouse.v1.ArchiveEntry
 */
export type ArchiveEntry = Message<"teahouse.v1.ArchiveEntry"> & {
    /**
     * @generated from field: teahouse.v1.ArchiveEntry.Kind kind = 1;
     */
    kind: ArchiveEntry_Kind;
    /**
     * the table's replicated logical clock, in ms
     *
     * @generated from field: uint64 log_ms = 2;
     */
    logMs: bigint;
    /**
     * Raft term of its entry
     *
     * @generated from field: uint64 term = 3;
     */
    term: bigint;
    /**
     * for MOVE, BOT, ATTACH, DETACH and a prompt's TIMER
     *
     * @generated from field: uint32 seat = 4;
     */
    seat: number;
    /**
     * for MOVE: the move's number
     *
     * @generated from field: uint64 number = 5;
     */
    number: bigint;
    /**
     * for MOVE, BOT and a prompt's TIMER
     *
     * @generated from field: uint64 prompt = 6;
     */
    prompt: bigint;
    /**
     * the table's complete command message
     *
     * @generated from field: bytes command = 7;
     */
    command: Uint8Array;
};
/**
 * Describes the message teahouse.v1.ArchiveEntry.
 * Use `create(ArchiveEntrySchema)` to create a new message.
 */
export declare const ArchiveEntrySchema: GenMessage<ArchiveEntry>;
/**
 * @generated from enum teahouse.v1.ArchiveEntry.Kind
 */
export declare enum ArchiveEntry_Kind {
    /**
     * @generated from enum value: KIND_UNSPECIFIED = 0;
     */
    KIND_UNSPECIFIED = 0,
    /**
     * a player's move
     *
     * @generated from enum value: MOVE = 1;
     */
    MOVE = 1,
    /**
     * a prompt timed out, or a pause ended
     *
     * @generated from enum value: TIMER = 2;
     */
    TIMER = 2,
    /**
     * @generated from enum value: BOT = 3;
     */
    BOT = 3,
    /**
     * @generated from enum value: ATTACH = 4;
     */
    ATTACH = 4,
    /**
     * @generated from enum value: DETACH = 5;
     */
    DETACH = 5,
    /**
     * @generated from enum value: TOOK_OVER = 6;
     */
    TOOK_OVER = 6,
    /**
     * deal, settlement, release
     *
     * @generated from enum value: OTHER = 7;
     */
    OTHER = 7,
    /**
     * a correspondence match continues from its checkpoint; log_ms jumps to another shard's time
     *
     * @generated from enum value: RESTORED = 8;
     */
    RESTORED = 8
}
/**
 * Describes the enum teahouse.v1.ArchiveEntry.Kind.
 */
export declare const ArchiveEntry_KindSchema: GenEnum<ArchiveEntry_Kind>;
