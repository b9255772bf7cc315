import type { GenEnum, GenFile, GenMessage } from "@bufbuild/protobuf/codegenv2";
import type { Message } from "@bufbuild/protobuf";
/**
 * Describes the file pkg/wire/wirepb/chat.proto.
 */
export declare const file_pkg_wire_wirepb_chat: GenFile;
/**
 * ChatLine is one chat message. Its text is plain, and clients must not interpret it as markup.
 *
 * @generated from message teahouse.v1.ChatLine
 */
export type ChatLine = Message<"teahouse.v1.ChatLine"> & {
    /**
     * Rises within its conversation; 0 = not stored, so it cannot be fetched. It is consecutive, except at live tables, in the
     * matches of a game with chatTo or signalTo, and after a restore. At a live table, two players may know one message by different numbers.
     *
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * @generated from field: uint64 player = 2;
     */
    player: bigint;
    /**
     * @generated from field: string name = 3;
     */
    name: string;
    /**
     * empty for an emote
     *
     * @generated from field: string text = 4;
     */
    text: string;
    /**
     * @generated from field: teahouse.v1.ChatLine.Emote emote = 5;
     */
    emote: ChatLine_Emote;
    /**
     * Unix time in milliseconds
     *
     * @generated from field: int64 time_ms = 6;
     */
    timeMs: bigint;
    /**
     * chosen by the sender's client; with player, it identifies an unnumbered message
     *
     * @generated from field: fixed64 key = 7;
     */
    key: bigint;
    /**
     * the game's rules have let nobody but the sender receive it
     *
     * @generated from field: bool unheard = 8;
     */
    unheard: boolean;
};
/**
 * Describes the message teahouse.v1.ChatLine.
 * Use `create(ChatLineSchema)` to create a new message.
 */
export declare const ChatLineSchema: GenMessage<ChatLine>;
/**
 * Emote is a quick reaction, displayed as a one-character seal.
 *
 * @generated from enum teahouse.v1.ChatLine.Emote
 */
export declare enum ChatLine_Emote {
    /**
     * @generated from enum value: EMOTE_UNSPECIFIED = 0;
     */
    EMOTE_UNSPECIFIED = 0,
    /**
     * 妙
     *
     * @generated from enum value: PRAISE = 1;
     */
    PRAISE = 1,
    /**
     * 谢
     *
     * @generated from enum value: THANKS = 2;
     */
    THANKS = 2,
    /**
     * 急
     *
     * @generated from enum value: HURRY = 3;
     */
    HURRY = 3,
    /**
     * 茶
     *
     * @generated from enum value: TEA = 4;
     */
    TEA = 4,
    /**
     * 笑
     *
     * @generated from enum value: LAUGH = 5;
     */
    LAUGH = 5,
    /**
     * 憾
     *
     * @generated from enum value: PITY = 6;
     */
    PITY = 6
}
/**
 * Describes the enum teahouse.v1.ChatLine.Emote.
 */
export declare const ChatLine_EmoteSchema: GenEnum<ChatLine_Emote>;
/**
 * Said delivers a chat message, and may be lost. Stored messages are numbered: after a gap, fetch those that
 * follow the last one received.
 *
 * @generated from message teahouse.v1.Said
 */
export type Said = Message<"teahouse.v1.Said"> & {
    /**
     * @generated from field: teahouse.v1.ChatLine line = 1;
     */
    line?: ChatLine | undefined;
    /**
     * @generated from oneof teahouse.v1.Said.place
     */
    place: {
        /**
         * @generated from field: bool lobby = 2;
         */
        value: boolean;
        case: "lobby";
    } | {
        /**
         * the other player in the conversation, whichever of the two sent it
         *
         * @generated from field: uint64 private = 3;
         */
        value: bigint;
        case: "private";
    } | {
        /**
         * @generated from field: uint64 table = 4;
         */
        value: bigint;
        case: "table";
    } | {
        /**
         * the room's code
         *
         * @generated from field: uint32 room = 5;
         */
        value: number;
        case: "room";
    } | {
        case: undefined;
        value?: undefined;
    };
};
/**
 * Describes the message teahouse.v1.Said.
 * Use `create(SaidSchema)` to create a new message.
 */
export declare const SaidSchema: GenMessage<Said>;
/**
 * TalkRequest sends a message to a table or room, fetches its recent messages, or reports one.
 *
 * @generated from message teahouse.v1.TalkRequest
 */
export type TalkRequest = Message<"teahouse.v1.TalkRequest"> & {
    /**
     * set either text or emote
     *
     * @generated from field: string text = 1;
     */
    text: string;
    /**
     * @generated from field: teahouse.v1.ChatLine.Emote emote = 2;
     */
    emote: ChatLine_Emote;
    /**
     * random idempotency key: a retry is posted only once
     *
     * @generated from field: fixed64 key = 3;
     */
    key: bigint;
    /**
     * when fetching: number of the last message that the client has
     *
     * @generated from field: uint64 after = 4;
     */
    after: bigint;
    /**
     * number of another player's recent message to report to the moderators; NOT_FOUND if there is none
     *
     * @generated from field: uint64 report = 5;
     */
    report: bigint;
    /**
     * for the report, at most 500 characters; may be empty
     *
     * @generated from field: string reason = 6;
     */
    reason: string;
    /**
     * For a message to a table: the number of the last event that the sender has, or 0. If the rules have let others hear the sender since
     * then, the message is refused with PROMPT_GONE. So a secret that is delayed on its way stays one.
     *
     * @generated from field: uint64 seen = 7;
     */
    seen: bigint;
};
/**
 * Describes the message teahouse.v1.TalkRequest.
 * Use `create(TalkRequestSchema)` to create a new message.
 */
export declare const TalkRequestSchema: GenMessage<TalkRequest>;
/**
 * @generated from message teahouse.v1.TalkReply
 */
export type TalkReply = Message<"teahouse.v1.TalkReply"> & {
    /**
     * the message as others see it
     *
     * @generated from field: teahouse.v1.ChatLine line = 1;
     */
    line?: ChatLine | undefined;
    /**
     * the fetched messages
     *
     * @generated from field: repeated teahouse.v1.ChatLine lines = 2;
     */
    lines: ChatLine[];
    /**
     * the report is stored; a node of an earlier release ignores it and leaves this false
     *
     * @generated from field: bool reported = 3;
     */
    reported: boolean;
};
/**
 * Describes the message teahouse.v1.TalkReply.
 * Use `create(TalkReplySchema)` to create a new message.
 */
export declare const TalkReplySchema: GenMessage<TalkReply>;
