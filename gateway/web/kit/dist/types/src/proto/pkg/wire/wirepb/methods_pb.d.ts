import type { GenEnum, GenFile, GenMessage, GenService } from "@bufbuild/protobuf/codegenv2";
import type { DailyResult } from "./daily_pb.js";
import type { Person } from "./people_pb.js";
import type { RoomLeft } from "./room_pb.js";
import type { Progress, RematchOffered, RoundResult, Unqueued, Unseated, Watched } from "./table_pb.js";
import type { Message } from "@bufbuild/protobuf";
/**
 * Describes the file pkg/wire/wirepb/methods.proto.
 */
export declare const file_pkg_wire_wirepb_methods: GenFile;
/**
 * @generated from message teahouse.v1.GuestRequest
 */
export type GuestRequest = Message<"teahouse.v1.GuestRequest"> & {
    /**
     * shown to others; empty = derived from the player id
     *
     * @generated from field: string name = 1;
     */
    name: string;
};
/**
 * Describes the message teahouse.v1.GuestRequest.
 * Use `create(GuestRequestSchema)` to create a new message.
 */
export declare const GuestRequestSchema: GenMessage<GuestRequest>;
/**
 * @generated from message teahouse.v1.ResumeRequest
 */
export type ResumeRequest = Message<"teahouse.v1.ResumeRequest"> & {
    /**
     * empty on a WebSocket whose upgrade had a login cookie
     *
     * @generated from field: string token = 1;
     */
    token: string;
    /**
     * A client numbers its attempts, so that a delayed one cannot supersede a later one.
     *
     * random id of the running client; 0 = attempts are not numbered
     *
     * @generated from field: fixed64 device = 2;
     */
    device: bigint;
    /**
     * @generated from field: uint64 attempt = 3;
     */
    attempt: bigint;
    /**
     * On a reconnect, the epoch of this client's last LoginReply: the resume gets SUPERSEDED if another client has
     * logged in since. 0 on a client's first login, which takes the session over. Ignored without a device.
     *
     * @generated from field: uint64 epoch = 4;
     */
    epoch: bigint;
};
/**
 * Describes the message teahouse.v1.ResumeRequest.
 * Use `create(ResumeRequestSchema)` to create a new message.
 */
export declare const ResumeRequestSchema: GenMessage<ResumeRequest>;
/**
 * @generated from message teahouse.v1.LoginRequest
 */
export type LoginRequest = Message<"teahouse.v1.LoginRequest"> & {
    /**
     * @generated from field: string name = 1;
     */
    name: string;
    /**
     * @generated from field: string password = 2;
     */
    password: string;
    /**
     * as in RegisterRequest
     *
     * @generated from field: string device = 3;
     */
    device: string;
};
/**
 * Describes the message teahouse.v1.LoginRequest.
 * Use `create(LoginRequestSchema)` to create a new message.
 */
export declare const LoginRequestSchema: GenMessage<LoginRequest>;
/**
 * @generated from message teahouse.v1.OidcRequest
 */
export type OidcRequest = Message<"teahouse.v1.OidcRequest"> & {
    /**
     * a JWT
     *
     * @generated from field: string id_token = 1;
     */
    idToken: string;
    /**
     * as in RegisterRequest
     *
     * @generated from field: string device = 2;
     */
    device: string;
    /**
     * session token of the guest or account to link; empty = link no existing player
     *
     * @generated from field: string token = 3;
     */
    token: string;
    /**
     * suggested for a new account, if the token has no name; see ExchangeReply
     *
     * @generated from field: string name = 5;
     */
    name: string;
};
/**
 * Describes the message teahouse.v1.OidcRequest.
 * Use `create(OidcRequestSchema)` to create a new message.
 */
export declare const OidcRequestSchema: GenMessage<OidcRequest>;
/**
 * HttpOidc logs in with an ID token over HTTP.
 *
 * @generated from message teahouse.v1.HttpOidc
 */
export type HttpOidc = Message<"teahouse.v1.HttpOidc"> & {
    /**
     * @generated from field: string id_token = 1;
     */
    idToken: string;
    /**
     * @generated from field: string device = 2;
     */
    device: string;
    /**
     * link the player identified by the cookie or a bearer token
     *
     * @generated from field: bool link = 4;
     */
    link: boolean;
    /**
     * as in OidcRequest; default: that of the cookie from auth.exchange
     *
     * @generated from field: string name = 5;
     */
    name: string;
};
/**
 * Describes the message teahouse.v1.HttpOidc.
 * Use `create(HttpOidcSchema)` to create a new message.
 */
export declare const HttpOidcSchema: GenMessage<HttpOidc>;
/**
 * @generated from message teahouse.v1.AuthorizeRequest
 */
export type AuthorizeRequest = Message<"teahouse.v1.AuthorizeRequest"> & {
    /**
     * of a provider in AuthOptionsReply
     *
     * @generated from field: string issuer = 1;
     */
    issuer: string;
    /**
     * must be registered at the provider
     *
     * @generated from field: string redirect_uri = 2;
     */
    redirectUri: string;
    /**
     * ask for the user's credentials even if the provider has a session
     *
     * @generated from field: bool reauthenticate = 3;
     */
    reauthenticate: boolean;
};
/**
 * Describes the message teahouse.v1.AuthorizeRequest.
 * Use `create(AuthorizeRequestSchema)` to create a new message.
 */
export declare const AuthorizeRequestSchema: GenMessage<AuthorizeRequest>;
/**
 * @generated from message teahouse.v1.AuthorizeReply
 */
export type AuthorizeReply = Message<"teahouse.v1.AuthorizeReply"> & {
    /**
     * the authorization request
     *
     * @generated from field: string url = 1;
     */
    url: string;
    /**
     * the PKCE code verifier; keep it secret
     *
     * @generated from field: string verifier = 2;
     */
    verifier: string;
};
/**
 * Describes the message teahouse.v1.AuthorizeReply.
 * Use `create(AuthorizeReplySchema)` to create a new message.
 */
export declare const AuthorizeReplySchema: GenMessage<AuthorizeReply>;
/**
 * @generated from message teahouse.v1.ExchangeRequest
 */
export type ExchangeRequest = Message<"teahouse.v1.ExchangeRequest"> & {
    /**
     * as in AuthorizeRequest
     *
     * @generated from field: string issuer = 1;
     */
    issuer: string;
    /**
     * as in AuthorizeRequest
     *
     * @generated from field: string redirect_uri = 2;
     */
    redirectUri: string;
    /**
     * from AuthorizeReply
     *
     * @generated from field: string verifier = 3;
     */
    verifier: string;
    /**
     * the query string with which the provider redirected
     *
     * @generated from field: string response = 4;
     */
    response: string;
};
/**
 * Describes the message teahouse.v1.ExchangeRequest.
 * Use `create(ExchangeRequestSchema)` to create a new message.
 */
export declare const ExchangeRequestSchema: GenMessage<ExchangeRequest>;
/**
 * @generated from message teahouse.v1.ExchangeReply
 */
export type ExchangeReply = Message<"teahouse.v1.ExchangeReply"> & {
    /**
     * @generated from field: string id_token = 1;
     */
    idToken: string;
    /**
     * the user's name, if only the provider's UserInfo has it; a cookie also passes it to auth.oidc
     *
     * @generated from field: string name = 2;
     */
    name: string;
};
/**
 * Describes the message teahouse.v1.ExchangeReply.
 * Use `create(ExchangeReplySchema)` to create a new message.
 */
export declare const ExchangeReplySchema: GenMessage<ExchangeReply>;
/**
 * OidcProvider is an identity provider at which a browser can log in.
 *
 * @generated from message teahouse.v1.OidcProvider
 */
export type OidcProvider = Message<"teahouse.v1.OidcProvider"> & {
    /**
     * @generated from field: string issuer = 1;
     */
    issuer: string;
    /**
     * for a button
     *
     * @generated from field: string label = 2;
     */
    label: string;
    /**
     * a page that returns an ID token; empty = use auth.authorize
     *
     * @generated from field: string login_url = 3;
     */
    loginUrl: string;
};
/**
 * Describes the message teahouse.v1.OidcProvider.
 * Use `create(OidcProviderSchema)` to create a new message.
 */
export declare const OidcProviderSchema: GenMessage<OidcProvider>;
/**
 * @generated from message teahouse.v1.AuthOptionsRequest
 */
export type AuthOptionsRequest = Message<"teahouse.v1.AuthOptionsRequest"> & {};
/**
 * Describes the message teahouse.v1.AuthOptionsRequest.
 * Use `create(AuthOptionsRequestSchema)` to create a new message.
 */
export declare const AuthOptionsRequestSchema: GenMessage<AuthOptionsRequest>;
/**
 * @generated from message teahouse.v1.AuthOptionsReply
 */
export type AuthOptionsReply = Message<"teahouse.v1.AuthOptionsReply"> & {
    /**
     * auth.guest is enabled
     *
     * @generated from field: bool guest = 1;
     */
    guest: boolean;
    /**
     * auth.register, auth.login and auth.recover are enabled
     *
     * @generated from field: bool password = 2;
     */
    password: boolean;
    /**
     * auth.oidc is enabled
     *
     * @generated from field: bool oidc = 3;
     */
    oidc: boolean;
    /**
     * the first provider's name, for a button
     *
     * @generated from field: string oidc_label = 4;
     */
    oidcLabel: string;
    /**
     * the first provider's login_url
     *
     * @generated from field: string oidc_login_url = 5;
     */
    oidcLoginUrl: string;
    /**
     * features that the operator has switched off: chat, friends, clips, daily, ladder, buckets, room-list
     *
     * @generated from field: repeated string disabled = 6;
     */
    disabled: string[];
    /**
     * @generated from field: repeated teahouse.v1.OidcProvider providers = 10;
     */
    providers: OidcProvider[];
};
/**
 * Describes the message teahouse.v1.AuthOptionsReply.
 * Use `create(AuthOptionsReplySchema)` to create a new message.
 */
export declare const AuthOptionsReplySchema: GenMessage<AuthOptionsReply>;
/**
 * @generated from message teahouse.v1.AppRequest
 */
export type AppRequest = Message<"teahouse.v1.AppRequest"> & {
    /**
     * the argument, as JSON text; empty = null
     *
     * @generated from field: string json = 1;
     */
    json: string;
    /**
     * Passed to the handler, which can then recognize a retry. At most 255 printable ASCII characters. Over HTTP,
     * the header Idempotency-Key also sets it.
     *
     * @generated from field: string idempotency_key = 2;
     */
    idempotencyKey: string;
};
/**
 * Describes the message teahouse.v1.AppRequest.
 * Use `create(AppRequestSchema)` to create a new message.
 */
export declare const AppRequestSchema: GenMessage<AppRequest>;
/**
 * @generated from message teahouse.v1.AppReply
 */
export type AppReply = Message<"teahouse.v1.AppReply"> & {
    /**
     * the result, as JSON text
     *
     * @generated from field: string json = 1;
     */
    json: string;
};
/**
 * Describes the message teahouse.v1.AppReply.
 * Use `create(AppReplySchema)` to create a new message.
 */
export declare const AppReplySchema: GenMessage<AppReply>;
/**
 * @generated from message teahouse.v1.LoginReply
 */
export type LoginReply = Message<"teahouse.v1.LoginReply"> & {
    /**
     * @generated from field: uint64 player = 1;
     */
    player: bigint;
    /**
     * @generated from field: string name = 2;
     */
    name: string;
    /**
     * for auth.resume, or auth.return once it has expired; empty if it is in a cookie
     *
     * @generated from field: string token = 3;
     */
    token: string;
    /**
     * increases with each login and resume of the player
     *
     * @generated from field: uint64 epoch = 4;
     */
    epoch: bigint;
    /**
     * the player's queue ticket, or 0
     *
     * @generated from field: uint64 ticket = 5;
     */
    ticket: bigint;
    /**
     * the player's table, or 0
     *
     * @generated from field: uint64 table = 6;
     */
    table: bigint;
    /**
     * the last ticket, if it ended without the player canceling it
     *
     * @generated from field: teahouse.v1.Unqueued unqueued = 9;
     */
    unqueued?: Unqueued | undefined;
    /**
     * code of the player's room, or 0; a notice with the room follows
     *
     * @generated from field: uint32 room = 11;
     */
    room: number;
    /**
     * when an account's login expires, Unix time in seconds; 0 for a guest
     *
     * @generated from field: int64 ends_unix = 10;
     */
    endsUnix: bigint;
    /**
     * the last open table, until the player queues again
     *
     * @generated from field: teahouse.v1.Unseated unseated = 12;
     */
    unseated?: Unseated | undefined;
    /**
     * the last room, until the player enters one or gets a ticket
     *
     * @generated from field: teahouse.v1.RoomLeft left_room = 13;
     */
    leftRoom?: RoomLeft | undefined;
    /**
     * The last live round, if the player may have missed its end, as when disconnected or on auto-play; until the next ticket.
     *
     * @generated from field: teahouse.v1.RoundResult missed_result = 14;
     */
    missedResult?: RoundResult | undefined;
    /**
     * those that wait for the player's answer; a notice for each follows
     *
     * @generated from field: repeated teahouse.v1.RematchOffered rematch_offers = 15;
     */
    rematchOffers: RematchOffered[];
};
/**
 * Describes the message teahouse.v1.LoginReply.
 * Use `create(LoginReplySchema)` to create a new message.
 */
export declare const LoginReplySchema: GenMessage<LoginReply>;
/**
 * HttpResume renews a login over HTTP, from the cookie or a bearer token. It does not affect the player's
 * session.
 *
 * @generated from message teahouse.v1.HttpResume
 */
export type HttpResume = Message<"teahouse.v1.HttpResume"> & {};
/**
 * Describes the message teahouse.v1.HttpResume.
 * Use `create(HttpResumeSchema)` to create a new message.
 */
export declare const HttpResumeSchema: GenMessage<HttpResume>;
/**
 * HttpRegister creates an account over HTTP, converting the guest identified by the cookie or a bearer token.
 *
 * @generated from message teahouse.v1.HttpRegister
 */
export type HttpRegister = Message<"teahouse.v1.HttpRegister"> & {
    /**
     * @generated from field: string name = 1;
     */
    name: string;
    /**
     * @generated from field: string password = 2;
     */
    password: string;
    /**
     * @generated from field: string device = 3;
     */
    device: string;
};
/**
 * Describes the message teahouse.v1.HttpRegister.
 * Use `create(HttpRegisterSchema)` to create a new message.
 */
export declare const HttpRegisterSchema: GenMessage<HttpRegister>;
/**
 * HttpLogin is the response to a login over HTTP. The session token is set as a cookie.
 *
 * @generated from message teahouse.v1.HttpLogin
 */
export type HttpLogin = Message<"teahouse.v1.HttpLogin"> & {
    /**
     * @generated from field: uint64 player = 1;
     */
    player: bigint;
    /**
     * empty = unknown
     *
     * @generated from field: string name = 2;
     */
    name: string;
    /**
     * a read-only bearer token; returned by auth.resume to programs, never to browsers
     *
     * @generated from field: optional string access = 3;
     */
    access?: string | undefined;
    /**
     * lifetime of the access token
     *
     * @generated from field: optional uint32 access_seconds = 4;
     */
    accessSeconds?: number | undefined;
    /**
     * the player has no account
     *
     * @generated from field: bool guest = 5;
     */
    guest: boolean;
};
/**
 * Describes the message teahouse.v1.HttpLogin.
 * Use `create(HttpLoginSchema)` to create a new message.
 */
export declare const HttpLoginSchema: GenMessage<HttpLogin>;
/**
 * @generated from message teahouse.v1.SettingsRequest
 */
export type SettingsRequest = Message<"teahouse.v1.SettingsRequest"> & {};
/**
 * Describes the message teahouse.v1.SettingsRequest.
 * Use `create(SettingsRequestSchema)` to create a new message.
 */
export declare const SettingsRequestSchema: GenMessage<SettingsRequest>;
/**
 * @generated from message teahouse.v1.SettingsReply
 */
export type SettingsReply = Message<"teahouse.v1.SettingsReply"> & {
    /**
     * @generated from field: string name = 1;
     */
    name: string;
    /**
     * @generated from field: int64 created_unix = 2;
     */
    createdUnix: bigint;
    /**
     * number of unused recovery codes
     *
     * @generated from field: uint32 codes = 3;
     */
    codes: number;
    /**
     * newest first
     *
     * @generated from field: repeated teahouse.v1.Device devices = 4;
     */
    devices: Device[];
    /**
     * The account has no password and logs in with auth.oidc. Renaming or deleting it needs a login that is at
     * most 10 minutes old instead.
     *
     * @generated from field: bool external = 5;
     */
    external: boolean;
};
/**
 * Describes the message teahouse.v1.SettingsReply.
 * Use `create(SettingsReplySchema)` to create a new message.
 */
export declare const SettingsReplySchema: GenMessage<SettingsReply>;
/**
 * Device is one login of an account.
 *
 * @generated from message teahouse.v1.Device
 */
export type Device = Message<"teahouse.v1.Device"> & {
    /**
     * @generated from field: uint64 id = 1;
     */
    id: bigint;
    /**
     * @generated from field: string name = 2;
     */
    name: string;
    /**
     * @generated from field: int64 since_unix = 3;
     */
    sinceUnix: bigint;
    /**
     * this is the calling login
     *
     * @generated from field: bool here = 4;
     */
    here: boolean;
};
/**
 * Describes the message teahouse.v1.Device.
 * Use `create(DeviceSchema)` to create a new message.
 */
export declare const DeviceSchema: GenMessage<Device>;
/**
 * @generated from message teahouse.v1.RenameRequest
 */
export type RenameRequest = Message<"teahouse.v1.RenameRequest"> & {
    /**
     * @generated from field: string name = 1;
     */
    name: string;
    /**
     * @generated from field: string password = 2;
     */
    password: string;
};
/**
 * Describes the message teahouse.v1.RenameRequest.
 * Use `create(RenameRequestSchema)` to create a new message.
 */
export declare const RenameRequestSchema: GenMessage<RenameRequest>;
/**
 * @generated from message teahouse.v1.RenameReply
 */
export type RenameReply = Message<"teahouse.v1.RenameReply"> & {
    /**
     * @generated from field: string name = 1;
     */
    name: string;
};
/**
 * Describes the message teahouse.v1.RenameReply.
 * Use `create(RenameReplySchema)` to create a new message.
 */
export declare const RenameReplySchema: GenMessage<RenameReply>;
/**
 * @generated from message teahouse.v1.PasswordRequest
 */
export type PasswordRequest = Message<"teahouse.v1.PasswordRequest"> & {
    /**
     * @generated from field: string password = 1;
     */
    password: string;
    /**
     * @generated from field: string next = 2;
     */
    next: string;
};
/**
 * Describes the message teahouse.v1.PasswordRequest.
 * Use `create(PasswordRequestSchema)` to create a new message.
 */
export declare const PasswordRequestSchema: GenMessage<PasswordRequest>;
/**
 * @generated from message teahouse.v1.PasswordReply
 */
export type PasswordReply = Message<"teahouse.v1.PasswordReply"> & {};
/**
 * Describes the message teahouse.v1.PasswordReply.
 * Use `create(PasswordReplySchema)` to create a new message.
 */
export declare const PasswordReplySchema: GenMessage<PasswordReply>;
/**
 * @generated from message teahouse.v1.CodesRequest
 */
export type CodesRequest = Message<"teahouse.v1.CodesRequest"> & {
    /**
     * @generated from field: string password = 1;
     */
    password: string;
};
/**
 * Describes the message teahouse.v1.CodesRequest.
 * Use `create(CodesRequestSchema)` to create a new message.
 */
export declare const CodesRequestSchema: GenMessage<CodesRequest>;
/**
 * @generated from message teahouse.v1.CodesReply
 */
export type CodesReply = Message<"teahouse.v1.CodesReply"> & {
    /**
     * @generated from field: repeated string codes = 1;
     */
    codes: string[];
};
/**
 * Describes the message teahouse.v1.CodesReply.
 * Use `create(CodesReplySchema)` to create a new message.
 */
export declare const CodesReplySchema: GenMessage<CodesReply>;
/**
 * @generated from message teahouse.v1.SignOutRequest
 */
export type SignOutRequest = Message<"teahouse.v1.SignOutRequest"> & {
    /**
     * a Device.id; 0 = all except the calling login
     *
     * @generated from field: uint64 device = 1;
     */
    device: bigint;
};
/**
 * Describes the message teahouse.v1.SignOutRequest.
 * Use `create(SignOutRequestSchema)` to create a new message.
 */
export declare const SignOutRequestSchema: GenMessage<SignOutRequest>;
/**
 * @generated from message teahouse.v1.SignOutReply
 */
export type SignOutReply = Message<"teahouse.v1.SignOutReply"> & {};
/**
 * Describes the message teahouse.v1.SignOutReply.
 * Use `create(SignOutReplySchema)` to create a new message.
 */
export declare const SignOutReplySchema: GenMessage<SignOutReply>;
/**
 * @generated from message teahouse.v1.DeleteRequest
 */
export type DeleteRequest = Message<"teahouse.v1.DeleteRequest"> & {
    /**
     * @generated from field: string password = 1;
     */
    password: string;
};
/**
 * Describes the message teahouse.v1.DeleteRequest.
 * Use `create(DeleteRequestSchema)` to create a new message.
 */
export declare const DeleteRequestSchema: GenMessage<DeleteRequest>;
/**
 * @generated from message teahouse.v1.DeleteReply
 */
export type DeleteReply = Message<"teahouse.v1.DeleteReply"> & {};
/**
 * Describes the message teahouse.v1.DeleteReply.
 * Use `create(DeleteReplySchema)` to create a new message.
 */
export declare const DeleteReplySchema: GenMessage<DeleteReply>;
/**
 * @generated from message teahouse.v1.BotsRequest
 */
export type BotsRequest = Message<"teahouse.v1.BotsRequest"> & {};
/**
 * Describes the message teahouse.v1.BotsRequest.
 * Use `create(BotsRequestSchema)` to create a new message.
 */
export declare const BotsRequestSchema: GenMessage<BotsRequest>;
/**
 * @generated from message teahouse.v1.BotsReply
 */
export type BotsReply = Message<"teahouse.v1.BotsReply"> & {
    /**
     * oldest first
     *
     * @generated from field: repeated teahouse.v1.Bot bots = 1;
     */
    bots: Bot[];
};
/**
 * Describes the message teahouse.v1.BotsReply.
 * Use `create(BotsReplySchema)` to create a new message.
 */
export declare const BotsReplySchema: GenMessage<BotsReply>;
/**
 * @generated from message teahouse.v1.Bot
 */
export type Bot = Message<"teahouse.v1.Bot"> & {
    /**
     * @generated from field: uint64 player = 1;
     */
    player: bigint;
    /**
     * @generated from field: string name = 2;
     */
    name: string;
    /**
     * @generated from field: int64 created_unix = 3;
     */
    createdUnix: bigint;
    /**
     * number of active logins
     *
     * @generated from field: uint32 programs = 4;
     */
    programs: number;
};
/**
 * Describes the message teahouse.v1.Bot.
 * Use `create(BotSchema)` to create a new message.
 */
export declare const BotSchema: GenMessage<Bot>;
/**
 * @generated from message teahouse.v1.MakeBotRequest
 */
export type MakeBotRequest = Message<"teahouse.v1.MakeBotRequest"> & {
    /**
     * with or without the prefix bot-
     *
     * @generated from field: string name = 1;
     */
    name: string;
};
/**
 * Describes the message teahouse.v1.MakeBotRequest.
 * Use `create(MakeBotRequestSchema)` to create a new message.
 */
export declare const MakeBotRequestSchema: GenMessage<MakeBotRequest>;
/**
 * @generated from message teahouse.v1.MakeBotReply
 */
export type MakeBotReply = Message<"teahouse.v1.MakeBotReply"> & {
    /**
     * @generated from field: string name = 1;
     */
    name: string;
    /**
     * the password for auth.login; shown only once
     *
     * @generated from field: string key = 2;
     */
    key: string;
};
/**
 * Describes the message teahouse.v1.MakeBotReply.
 * Use `create(MakeBotReplySchema)` to create a new message.
 */
export declare const MakeBotReplySchema: GenMessage<MakeBotReply>;
/**
 * @generated from message teahouse.v1.DropBotRequest
 */
export type DropBotRequest = Message<"teahouse.v1.DropBotRequest"> & {
    /**
     * @generated from field: uint64 player = 1;
     */
    player: bigint;
};
/**
 * Describes the message teahouse.v1.DropBotRequest.
 * Use `create(DropBotRequestSchema)` to create a new message.
 */
export declare const DropBotRequestSchema: GenMessage<DropBotRequest>;
/**
 * @generated from message teahouse.v1.DropBotReply
 */
export type DropBotReply = Message<"teahouse.v1.DropBotReply"> & {};
/**
 * Describes the message teahouse.v1.DropBotReply.
 * Use `create(DropBotReplySchema)` to create a new message.
 */
export declare const DropBotReplySchema: GenMessage<DropBotReply>;
/**
 * @generated from message teahouse.v1.LogoutRequest
 */
export type LogoutRequest = Message<"teahouse.v1.LogoutRequest"> & {};
/**
 * Describes the message teahouse.v1.LogoutRequest.
 * Use `create(LogoutRequestSchema)` to create a new message.
 */
export declare const LogoutRequestSchema: GenMessage<LogoutRequest>;
/**
 * @generated from message teahouse.v1.LogoutReply
 */
export type LogoutReply = Message<"teahouse.v1.LogoutReply"> & {};
/**
 * Describes the message teahouse.v1.LogoutReply.
 * Use `create(LogoutReplySchema)` to create a new message.
 */
export declare const LogoutReplySchema: GenMessage<LogoutReply>;
/**
 * JoinRequest asks for a seat. Players are matched with others who chose the same queue, mode, stake and
 * hands.
 *
 * @generated from message teahouse.v1.JoinRequest
 */
export type JoinRequest = Message<"teahouse.v1.JoinRequest"> & {
    /**
     * sequence number of queue commands since the login or resume, from 1
     *
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * a QueueInfo.name, such as "standard" (humans, filled with bots), "practice" (alone with bots) or "bench"
     *
     * @generated from field: string queue = 2;
     */
    queue: string;
    /**
     * as in ModeInfo.name; empty = the queue's first
     *
     * @generated from field: string mode = 3;
     */
    mode: string;
    /**
     * points per base unit, one of QueueInfo.stakes; 0 = the first
     *
     * @generated from field: uint32 stake = 4;
     */
    stake: number;
    /**
     * hands per round, one of QueueInfo.hands; 0 = the first
     *
     * @generated from field: uint32 hands = 5;
     */
    hands: number;
};
/**
 * Describes the message teahouse.v1.JoinRequest.
 * Use `create(JoinRequestSchema)` to create a new message.
 */
export declare const JoinRequestSchema: GenMessage<JoinRequest>;
/**
 * @generated from message teahouse.v1.JoinReply
 */
export type JoinReply = Message<"teahouse.v1.JoinReply"> & {
    /**
     * @generated from field: uint64 ticket = 1;
     */
    ticket: bigint;
    /**
     * with AT_TABLE
     *
     * @generated from field: uint64 table = 2;
     */
    table: bigint;
    /**
     * with POINTS_LOW: the points required
     *
     * @generated from field: uint64 floor = 3;
     */
    floor: bigint;
    /**
     * with POINTS_LOW: the player's points
     *
     * @generated from field: int64 points = 4;
     */
    points: bigint;
    /**
     * with BARRED: time until the player may queue
     *
     * @generated from field: uint32 wait_ms = 5;
     */
    waitMs: number;
};
/**
 * Describes the message teahouse.v1.JoinReply.
 * Use `create(JoinReplySchema)` to create a new message.
 */
export declare const JoinReplySchema: GenMessage<JoinReply>;
/**
 * @generated from message teahouse.v1.CancelRequest
 */
export type CancelRequest = Message<"teahouse.v1.CancelRequest"> & {
    /**
     * as in JoinRequest
     *
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * @generated from field: uint64 ticket = 2;
     */
    ticket: bigint;
};
/**
 * Describes the message teahouse.v1.CancelRequest.
 * Use `create(CancelRequestSchema)` to create a new message.
 */
export declare const CancelRequestSchema: GenMessage<CancelRequest>;
/**
 * @generated from message teahouse.v1.CancelReply
 */
export type CancelReply = Message<"teahouse.v1.CancelReply"> & {
    /**
     * with AT_TABLE: the ticket had matched
     *
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
};
/**
 * Describes the message teahouse.v1.CancelReply.
 * Use `create(CancelReplySchema)` to create a new message.
 */
export declare const CancelReplySchema: GenMessage<CancelReply>;
/**
 * @generated from message teahouse.v1.WithdrawRequest
 */
export type WithdrawRequest = Message<"teahouse.v1.WithdrawRequest"> & {};
/**
 * Describes the message teahouse.v1.WithdrawRequest.
 * Use `create(WithdrawRequestSchema)` to create a new message.
 */
export declare const WithdrawRequestSchema: GenMessage<WithdrawRequest>;
/**
 * @generated from message teahouse.v1.WithdrawReply
 */
export type WithdrawReply = Message<"teahouse.v1.WithdrawReply"> & {};
/**
 * Describes the message teahouse.v1.WithdrawReply.
 * Use `create(WithdrawReplySchema)` to create a new message.
 */
export declare const WithdrawReplySchema: GenMessage<WithdrawReply>;
/**
 * @generated from message teahouse.v1.BindingRequest
 */
export type BindingRequest = Message<"teahouse.v1.BindingRequest"> & {};
/**
 * Describes the message teahouse.v1.BindingRequest.
 * Use `create(BindingRequestSchema)` to create a new message.
 */
export declare const BindingRequestSchema: GenMessage<BindingRequest>;
/**
 * @generated from message teahouse.v1.BindingReply
 */
export type BindingReply = Message<"teahouse.v1.BindingReply"> & {
    /**
     * @generated from field: uint64 ticket = 1;
     */
    ticket: bigint;
    /**
     * @generated from field: uint64 table = 2;
     */
    table: bigint;
    /**
     * the ticket's progress; absent = no ticket, or a very new one
     *
     * @generated from field: teahouse.v1.Progress progress = 3;
     */
    progress?: Progress | undefined;
    /**
     * as in LoginReply
     *
     * @generated from field: teahouse.v1.Unqueued unqueued = 4;
     */
    unqueued?: Unqueued | undefined;
};
/**
 * Describes the message teahouse.v1.BindingReply.
 * Use `create(BindingReplySchema)` to create a new message.
 */
export declare const BindingReplySchema: GenMessage<BindingReply>;
/**
 * @generated from message teahouse.v1.ListRequest
 */
export type ListRequest = Message<"teahouse.v1.ListRequest"> & {};
/**
 * Describes the message teahouse.v1.ListRequest.
 * Use `create(ListRequestSchema)` to create a new message.
 */
export declare const ListRequestSchema: GenMessage<ListRequest>;
/**
 * @generated from message teahouse.v1.ListReply
 */
export type ListReply = Message<"teahouse.v1.ListReply"> & {
    /**
     * @generated from field: repeated teahouse.v1.QueueInfo queues = 1;
     */
    queues: QueueInfo[];
    /**
     * the queues that start correspondence matches: enter them with match.join
     *
     * @generated from field: repeated teahouse.v1.QueueInfo correspondence = 2;
     */
    correspondence: QueueInfo[];
};
/**
 * Describes the message teahouse.v1.ListReply.
 * Use `create(ListReplySchema)` to create a new message.
 */
export declare const ListReplySchema: GenMessage<ListReply>;
/**
 * @generated from message teahouse.v1.QueueInfo
 */
export type QueueInfo = Message<"teahouse.v1.QueueInfo"> & {
    /**
     * @generated from field: string name = 1;
     */
    name: string;
    /**
     * available modes; the first is the default
     *
     * @generated from field: repeated teahouse.v1.ModeInfo modes = 2;
     */
    modes: ModeInfo[];
    /**
     * wait before bots fill a table; 0 = never, or immediately if alone is set
     *
     * @generated from field: uint32 bots_after_ms = 5;
     */
    botsAfterMs: number;
    /**
     * available stakes, in points per base unit; the first is the default
     *
     * @generated from field: repeated uint32 stakes = 6;
     */
    stakes: number[];
    /**
     * available numbers of hands per round; the first is the default
     *
     * @generated from field: repeated uint32 hands = 7;
     */
    hands: number[];
    /**
     * each player immediately gets a table with bots
     *
     * @generated from field: bool alone = 8;
     */
    alone: boolean;
    /**
     * prompts have no time limit, and the hands do not count in ProfileReply
     *
     * @generated from field: bool untimed = 9;
     */
    untimed: boolean;
    /**
     * player-owned bots may join
     *
     * @generated from field: bool open_to_bots = 10;
     */
    openToBots: boolean;
    /**
     * wait before a table starts with at least ModeInfo.min_seats players
     *
     * @generated from field: uint32 start_after_ms = 11;
     */
    startAfterMs: number;
    /**
     * in a correspondence queue: the time limit per turn
     *
     * @generated from field: uint32 turn_ms = 12;
     */
    turnMs: number;
    /**
     * its rounds change ratings, except at open tables and where RoundEnded.unrated is set
     *
     * @generated from field: bool rated = 13;
     */
    rated: boolean;
    /**
     * in a correspondence queue: a challenge that uses its settings can be rated
     *
     * @generated from field: bool rated_challenges = 14;
     */
    ratedChallenges: boolean;
};
/**
 * Describes the message teahouse.v1.QueueInfo.
 * Use `create(QueueInfoSchema)` to create a new message.
 */
export declare const QueueInfoSchema: GenMessage<QueueInfo>;
/**
 * ModeInfo is one mode of a queue. Its counts are at most a second old.
 *
 * @generated from message teahouse.v1.ModeInfo
 */
export type ModeInfo = Message<"teahouse.v1.ModeInfo"> & {
    /**
     * @generated from field: string name = 1;
     */
    name: string;
    /**
     * @generated from field: string game = 2;
     */
    game: string;
    /**
     * @generated from field: uint32 seats = 3;
     */
    seats: number;
    /**
     * the complete rule set, JSON
     *
     * @generated from field: bytes rules = 4;
     */
    rules: Uint8Array;
    /**
     * players waiting
     *
     * @generated from field: uint32 waiting = 5;
     */
    waiting: number;
    /**
     * players at tables
     *
     * @generated from field: uint32 playing = 6;
     */
    playing: number;
    /**
     * by stake and hands; an omitted combination has no waiting players and no estimate
     *
     * @generated from field: repeated teahouse.v1.Forming forming = 7;
     */
    forming: Forming[];
    /**
     * points required to join, per point of stake; 0 = none
     *
     * @generated from field: uint32 floor = 8;
     */
    floor: number;
    /**
     * size of the smallest table, if seats is only the maximum; 0 = every table has exactly that many seats
     *
     * @generated from field: uint32 min_seats = 9;
     */
    minSeats: number;
    /**
     * as in Opened
     *
     * @generated from field: bool json = 10;
     */
    json: boolean;
    /**
     * as in Opened
     *
     * @generated from field: string scoring = 11;
     */
    scoring: string;
    /**
     * the game has no bot
     *
     * @generated from field: bool no_bots = 12;
     */
    noBots: boolean;
    /**
     * the game's name for players; empty = game
     *
     * @generated from field: string title = 13;
     */
    title: string;
    /**
     * the game's rules, as plain text; in a long list, only the game's first mode has it
     *
     * @generated from field: string help = 14;
     */
    help: string;
    /**
     * the mode's default among QueueInfo.hands; 0 = the first
     *
     * @generated from field: uint32 hands = 15;
     */
    hands: number;
    /**
     * the team of each seat, from 1; absent = the game has no teams
     *
     * @generated from field: repeated uint32 teams = 16;
     */
    teams: number[];
    /**
     * private rooms are untimed by default
     *
     * @generated from field: bool untimed_rooms = 17;
     */
    untimedRooms: boolean;
    /**
     * a room's host may pass RoomPlay.data
     *
     * @generated from field: bool takes_data = 18;
     */
    takesData: boolean;
    /**
     * its rating pool, as in ModeRecord.mode and BoardRequest.mode; empty = game
     *
     * @generated from field: string rating_mode = 19;
     */
    ratingMode: string;
    /**
     * its tables are open: see Seating
     *
     * @generated from field: bool open_seats = 20;
     */
    openSeats: boolean;
    /**
     * as in Opened
     *
     * @generated from field: bool open_ended = 21;
     */
    openEnded: boolean;
};
/**
 * Describes the message teahouse.v1.ModeInfo.
 * Use `create(ModeInfoSchema)` to create a new message.
 */
export declare const ModeInfoSchema: GenMessage<ModeInfo>;
/**
 * Forming describes the next table for one combination of stake and hands.
 *
 * @generated from message teahouse.v1.Forming
 */
export type Forming = Message<"teahouse.v1.Forming"> & {
    /**
     * @generated from field: uint32 stake = 1;
     */
    stake: number;
    /**
     * @generated from field: uint32 hands = 2;
     */
    hands: number;
    /**
     * players waiting
     *
     * @generated from field: uint32 waiting = 3;
     */
    waiting: number;
    /**
     * players who could be seated together now; the table starts at ModeInfo.seats
     *
     * @generated from field: uint32 people = 4;
     */
    people: number;
    /**
     * estimated wait for a new ticket, from recent matches; 0 = unknown
     *
     * @generated from field: uint32 wait_ms = 5;
     */
    waitMs: number;
};
/**
 * Describes the message teahouse.v1.Forming.
 * Use `create(FormingSchema)` to create a new message.
 */
export declare const FormingSchema: GenMessage<Forming>;
/**
 * @generated from message teahouse.v1.AttachRequest
 */
export type AttachRequest = Message<"teahouse.v1.AttachRequest"> & {
    /**
     * number of the last event that the client has; 0 = none
     *
     * @generated from field: uint64 last_event = 1;
     */
    lastEvent: bigint;
};
/**
 * Describes the message teahouse.v1.AttachRequest.
 * Use `create(AttachRequestSchema)` to create a new message.
 */
export declare const AttachRequestSchema: GenMessage<AttachRequest>;
/**
 * @generated from message teahouse.v1.AttachReply
 */
export type AttachReply = Message<"teahouse.v1.AttachReply"> & {
    /**
     * @generated from field: uint32 seat = 1;
     */
    seat: number;
    /**
     * number of the seat's next move
     *
     * @generated from field: uint64 next_number = 2;
     */
    nextNumber: bigint;
    /**
     * number of the stream's latest event
     *
     * @generated from field: uint64 last_event = 3;
     */
    lastEvent: bigint;
    /**
     * as in Opened
     *
     * @generated from field: uint64 match = 4;
     */
    match: bigint;
    /**
     * the player has no seat in the current hand of an open table
     *
     * @generated from field: bool watching = 5;
     */
    watching: boolean;
};
/**
 * Describes the message teahouse.v1.AttachReply.
 * Use `create(AttachReplySchema)` to create a new message.
 */
export declare const AttachReplySchema: GenMessage<AttachReply>;
/**
 * @generated from message teahouse.v1.DetachRequest
 */
export type DetachRequest = Message<"teahouse.v1.DetachRequest"> & {};
/**
 * Describes the message teahouse.v1.DetachRequest.
 * Use `create(DetachRequestSchema)` to create a new message.
 */
export declare const DetachRequestSchema: GenMessage<DetachRequest>;
/**
 * @generated from message teahouse.v1.DetachReply
 */
export type DetachReply = Message<"teahouse.v1.DetachReply"> & {};
/**
 * Describes the message teahouse.v1.DetachReply.
 * Use `create(DetachReplySchema)` to create a new message.
 */
export declare const DetachReplySchema: GenMessage<DetachReply>;
/**
 * @generated from message teahouse.v1.MoveRequest
 */
export type MoveRequest = Message<"teahouse.v1.MoveRequest"> & {
    /**
     * AttachReply.next_number, then one more for each accepted move
     *
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * number of the PROMPT event being answered; 0 with auto_play, nonce, ready or resign
     *
     * @generated from field: uint64 prompt = 2;
     */
    prompt: bigint;
    /**
     * the game's move message
     *
     * @generated from field: bytes move = 3;
     */
    move: Uint8Array;
    /**
     * @generated from field: teahouse.v1.AutoPlay auto_play = 4;
     */
    autoPlay: AutoPlay;
    /**
     * 1 to 32 bytes for the hand that the table has committed to, once per hand
     *
     * @generated from field: bytes nonce = 5;
     */
    nonce: Uint8Array;
    /**
     * with a nonce: Committed.hand
     *
     * @generated from field: uint32 hand = 6;
     */
    hand: number;
    /**
     * sent alone: number of the next hand, which need not wait for this seat
     *
     * @generated from field: uint32 ready = 7;
     */
    ready: number;
    /**
     * sent alone: gives up the round, which cannot be undone; see Resigned
     *
     * @generated from field: bool resign = 8;
     */
    resign: boolean;
    /**
     * sent alone
     *
     * @generated from field: teahouse.v1.TableAction action = 9;
     */
    action: TableAction;
};
/**
 * Describes the message teahouse.v1.MoveRequest.
 * Use `create(MoveRequestSchema)` to create a new message.
 */
export declare const MoveRequestSchema: GenMessage<MoveRequest>;
/**
 * @generated from message teahouse.v1.MoveReply
 */
export type MoveReply = Message<"teahouse.v1.MoveReply"> & {
    /**
     * @generated from field: uint64 next_number = 1;
     */
    nextNumber: bigint;
};
/**
 * Describes the message teahouse.v1.MoveReply.
 * Use `create(MoveReplySchema)` to create a new message.
 */
export declare const MoveReplySchema: GenMessage<MoveReply>;
/**
 * @generated from message teahouse.v1.ReportRequest
 */
export type ReportRequest = Message<"teahouse.v1.ReportRequest"> & {
    /**
     * The reported player's seat, which must not be a bot's.
     *
     * @generated from field: uint32 seat = 1;
     */
    seat: number;
    /**
     * The hand that the report concerns.
     *
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
    /**
     * @generated from field: string text = 3;
     */
    text: string;
};
/**
 * Describes the message teahouse.v1.ReportRequest.
 * Use `create(ReportRequestSchema)` to create a new message.
 */
export declare const ReportRequestSchema: GenMessage<ReportRequest>;
/**
 * @generated from message teahouse.v1.ReportReply
 */
export type ReportReply = Message<"teahouse.v1.ReportReply"> & {};
/**
 * Describes the message teahouse.v1.ReportReply.
 * Use `create(ReportReplySchema)` to create a new message.
 */
export declare const ReportReplySchema: GenMessage<ReportReply>;
/**
 * @generated from message teahouse.v1.WatchRequest
 */
export type WatchRequest = Message<"teahouse.v1.WatchRequest"> & {};
/**
 * Describes the message teahouse.v1.WatchRequest.
 * Use `create(WatchRequestSchema)` to create a new message.
 */
export declare const WatchRequestSchema: GenMessage<WatchRequest>;
/**
 * @generated from message teahouse.v1.WatchReply
 */
export type WatchReply = Message<"teahouse.v1.WatchReply"> & {
    /**
     * the hand so far
     *
     * @generated from field: teahouse.v1.Watched watched = 1;
     */
    watched?: Watched | undefined;
    /**
     * maximum delay of spectator events
     *
     * @generated from field: uint32 delay_ms = 2;
     */
    delayMs: number;
};
/**
 * Describes the message teahouse.v1.WatchReply.
 * Use `create(WatchReplySchema)` to create a new message.
 */
export declare const WatchReplySchema: GenMessage<WatchReply>;
/**
 * @generated from message teahouse.v1.UnwatchRequest
 */
export type UnwatchRequest = Message<"teahouse.v1.UnwatchRequest"> & {};
/**
 * Describes the message teahouse.v1.UnwatchRequest.
 * Use `create(UnwatchRequestSchema)` to create a new message.
 */
export declare const UnwatchRequestSchema: GenMessage<UnwatchRequest>;
/**
 * @generated from message teahouse.v1.UnwatchReply
 */
export type UnwatchReply = Message<"teahouse.v1.UnwatchReply"> & {};
/**
 * Describes the message teahouse.v1.UnwatchReply.
 * Use `create(UnwatchReplySchema)` to create a new message.
 */
export declare const UnwatchReplySchema: GenMessage<UnwatchReply>;
/**
 * @generated from message teahouse.v1.LeaveRequest
 */
export type LeaveRequest = Message<"teahouse.v1.LeaveRequest"> & {};
/**
 * Describes the message teahouse.v1.LeaveRequest.
 * Use `create(LeaveRequestSchema)` to create a new message.
 */
export declare const LeaveRequestSchema: GenMessage<LeaveRequest>;
/**
 * @generated from message teahouse.v1.LeaveReply
 */
export type LeaveReply = Message<"teahouse.v1.LeaveReply"> & {};
/**
 * Describes the message teahouse.v1.LeaveReply.
 * Use `create(LeaveReplySchema)` to create a new message.
 */
export declare const LeaveReplySchema: GenMessage<LeaveReply>;
/**
 * @generated from message teahouse.v1.RecordsRequest
 */
export type RecordsRequest = Message<"teahouse.v1.RecordsRequest"> & {};
/**
 * Describes the message teahouse.v1.RecordsRequest.
 * Use `create(RecordsRequestSchema)` to create a new message.
 */
export declare const RecordsRequestSchema: GenMessage<RecordsRequest>;
/**
 * @generated from message teahouse.v1.RecordsReply
 */
export type RecordsReply = Message<"teahouse.v1.RecordsReply"> & {
    /**
     * by game, including games that the server does not offer any more
     *
     * @generated from field: repeated teahouse.v1.GameInventory inventories = 1;
     */
    inventories: GameInventory[];
    /**
     * by mode
     *
     * @generated from field: repeated teahouse.v1.ModeRating ratings = 2;
     */
    ratings: ModeRating[];
    /**
     * newest first
     *
     * @generated from field: repeated teahouse.v1.DailyResult daily = 3;
     */
    daily: DailyResult[];
    /**
     * by issuer
     *
     * @generated from field: repeated teahouse.v1.ProviderLogin logins = 4;
     */
    logins: ProviderLogin[];
};
/**
 * Describes the message teahouse.v1.RecordsReply.
 * Use `create(RecordsReplySchema)` to create a new message.
 */
export declare const RecordsReplySchema: GenMessage<RecordsReply>;
/**
 * @generated from message teahouse.v1.GameInventory
 */
export type GameInventory = Message<"teahouse.v1.GameInventory"> & {
    /**
     * @generated from field: string game = 1;
     */
    game: string;
    /**
     * as in InventoryReply
     *
     * @generated from field: string json = 2;
     */
    json: string;
};
/**
 * Describes the message teahouse.v1.GameInventory.
 * Use `create(GameInventorySchema)` to create a new message.
 */
export declare const GameInventorySchema: GenMessage<GameInventory>;
/**
 * @generated from message teahouse.v1.ModeRating
 */
export type ModeRating = Message<"teahouse.v1.ModeRating"> & {
    /**
     * empty = all modes
     *
     * @generated from field: string mode = 1;
     */
    mode: string;
    /**
     * @generated from field: int64 rating = 2;
     */
    rating: bigint;
};
/**
 * Describes the message teahouse.v1.ModeRating.
 * Use `create(ModeRatingSchema)` to create a new message.
 */
export declare const ModeRatingSchema: GenMessage<ModeRating>;
/**
 * ProviderLogin is the user of an OIDC provider who logs in as the player.
 *
 * @generated from message teahouse.v1.ProviderLogin
 */
export type ProviderLogin = Message<"teahouse.v1.ProviderLogin"> & {
    /**
     * @generated from field: string issuer = 1;
     */
    issuer: string;
    /**
     * @generated from field: string subject = 2;
     */
    subject: string;
};
/**
 * Describes the message teahouse.v1.ProviderLogin.
 * Use `create(ProviderLoginSchema)` to create a new message.
 */
export declare const ProviderLoginSchema: GenMessage<ProviderLogin>;
/**
 * @generated from message teahouse.v1.ProfileRequest
 */
export type ProfileRequest = Message<"teahouse.v1.ProfileRequest"> & {};
/**
 * Describes the message teahouse.v1.ProfileRequest.
 * Use `create(ProfileRequestSchema)` to create a new message.
 */
export declare const ProfileRequestSchema: GenMessage<ProfileRequest>;
/**
 * @generated from message teahouse.v1.ProfileReply
 */
export type ProfileReply = Message<"teahouse.v1.ProfileReply"> & {
    /**
     * @generated from field: uint64 player = 1;
     */
    player: bigint;
    /**
     * @generated from field: string name = 2;
     */
    name: string;
    /**
     * starts at 1000 and changes with every rated round
     *
     * @generated from field: int64 rating = 3;
     */
    rating: bigint;
    /**
     * sum over all settled hands except practice
     *
     * @generated from field: int64 score = 4;
     */
    score: bigint;
    /**
     * number of settled hands except practice
     *
     * @generated from field: uint64 hands = 5;
     */
    hands: bigint;
    /**
     * balance for stakes: starts at 1000, follows the score, and is refilled when too low
     *
     * @generated from field: int64 points = 6;
     */
    points: bigint;
};
/**
 * Describes the message teahouse.v1.ProfileReply.
 * Use `create(ProfileReplySchema)` to create a new message.
 */
export declare const ProfileReplySchema: GenMessage<ProfileReply>;
/**
 * @generated from message teahouse.v1.HandsRequest
 */
export type HandsRequest = Message<"teahouse.v1.HandsRequest"> & {
    /**
     * 1..100; 0 = 20
     *
     * @generated from field: uint32 limit = 1;
     */
    limit: number;
    /**
     * a HandLine.id to continue after; 0 = start at the newest
     *
     * @generated from field: uint64 before = 2;
     */
    before: bigint;
};
/**
 * Describes the message teahouse.v1.HandsRequest.
 * Use `create(HandsRequestSchema)` to create a new message.
 */
export declare const HandsRequestSchema: GenMessage<HandsRequest>;
/**
 * @generated from message teahouse.v1.HandsReply
 */
export type HandsReply = Message<"teahouse.v1.HandsReply"> & {
    /**
     * @generated from field: repeated teahouse.v1.HandLine hands = 1;
     */
    hands: HandLine[];
};
/**
 * Describes the message teahouse.v1.HandsReply.
 * Use `create(HandsReplySchema)` to create a new message.
 */
export declare const HandsReplySchema: GenMessage<HandsReply>;
/**
 * @generated from message teahouse.v1.HandLine
 */
export type HandLine = Message<"teahouse.v1.HandLine"> & {
    /**
     * opaque cursor for HandsRequest.before; it changes with the cluster's token key
     *
     * @generated from field: uint64 id = 1;
     */
    id: bigint;
    /**
     * @generated from field: uint64 table = 2;
     */
    table: bigint;
    /**
     * within the table, from 1
     *
     * @generated from field: uint32 hand = 3;
     */
    hand: number;
    /**
     * @generated from field: uint32 seat = 4;
     */
    seat: number;
    /**
     * @generated from field: int64 score = 5;
     */
    score: bigint;
    /**
     * @generated from field: int64 finished_unix_ms = 6;
     */
    finishedUnixMs: bigint;
    /**
     * @generated from field: string queue = 7;
     */
    queue: string;
    /**
     * @generated from field: string game = 8;
     */
    game: string;
    /**
     * the other players of the hand, without bots
     *
     * @generated from field: repeated teahouse.v1.Person opponents = 9;
     */
    opponents: Person[];
    /**
     * These are set in a round's last hand.
     *
     * 1 = best; 0 = not known
     *
     * @generated from field: uint32 place = 10;
     */
    place: number;
    /**
     * in the round's rating pool; absent = unrated, or not known
     *
     * @generated from field: optional sint64 rating_change = 11;
     */
    ratingChange?: bigint | undefined;
    /**
     * of all seats, by seat; equal ones are a draw. Absent = not known
     *
     * @generated from field: repeated uint32 places = 13;
     */
    places: number[];
    /**
     * In any hand of a correspondence match: Match.id, while the match is open or its result is kept.
     *
     * @generated from field: uint64 match = 12;
     */
    match: bigint;
};
/**
 * Describes the message teahouse.v1.HandLine.
 * Use `create(HandLineSchema)` to create a new message.
 */
export declare const HandLineSchema: GenMessage<HandLine>;
/**
 * @generated from message teahouse.v1.BoardRequest
 */
export type BoardRequest = Message<"teahouse.v1.BoardRequest"> & {
    /**
     * The board: "rating" (the default), "points" (all-time winnings), or the winnings of this "week" or
     * "month" or of "last-week" or "last-month", in the cluster's time zone.
     *
     * @generated from field: string board = 1;
     */
    board: string;
    /**
     * a rating pool from BoardReply.modes; empty = all together
     *
     * @generated from field: string mode = 2;
     */
    mode: string;
    /**
     * first place to list; 0 = 1
     *
     * @generated from field: uint32 from = 3;
     */
    from: number;
    /**
     * lines, 1..100; 0 = 20
     *
     * @generated from field: uint32 limit = 4;
     */
    limit: number;
    /**
     * Lists the player's own place with this many places above and below, ignoring from and limit. 0 = off; at
     * most 49.
     *
     * @generated from field: uint32 around = 5;
     */
    around: number;
    /**
     * "friends": lists only the player and all friends, with their places on the full board
     *
     * @generated from field: string among = 6;
     */
    among: string;
    /**
     * for a week or month: go back this many periods, up to BoardReply.earlier
     *
     * @generated from field: uint32 before = 7;
     */
    before: number;
};
/**
 * Describes the message teahouse.v1.BoardRequest.
 * Use `create(BoardRequestSchema)` to create a new message.
 */
export declare const BoardRequestSchema: GenMessage<BoardRequest>;
/**
 * @generated from message teahouse.v1.BoardReply
 */
export type BoardReply = Message<"teahouse.v1.BoardReply"> & {
    /**
     * best first; in a tie, the player who reached the value first
     *
     * @generated from field: repeated teahouse.v1.BoardLine lines = 1;
     */
    lines: BoardLine[];
    /**
     * number of players on the board
     *
     * @generated from field: uint64 players = 2;
     */
    players: bigint;
    /**
     * absent = the player is not on the board
     *
     * @generated from field: teahouse.v1.BoardLine own = 3;
     */
    own?: BoardLine | undefined;
    /**
     * the rating pools that have boards
     *
     * @generated from field: repeated string modes = 4;
     */
    modes: string[];
    /**
     * end of this week or month; 0 for other boards
     *
     * @generated from field: int64 until_unix_ms = 5;
     */
    untilUnixMs: bigint;
    /**
     * the boards are being rebuilt, so players may be missing
     *
     * @generated from field: bool partial = 6;
     */
    partial: boolean;
    /**
     * number of earlier weeks or months available
     *
     * @generated from field: uint32 earlier = 7;
     */
    earlier: number;
    /**
     * first day of this week or month, in days since 1970 in the cluster's time zone
     *
     * @generated from field: uint32 first_day = 8;
     */
    firstDay: number;
};
/**
 * Describes the message teahouse.v1.BoardReply.
 * Use `create(BoardReplySchema)` to create a new message.
 */
export declare const BoardReplySchema: GenMessage<BoardReply>;
/**
 * @generated from message teahouse.v1.BoardLine
 */
export type BoardLine = Message<"teahouse.v1.BoardLine"> & {
    /**
     * from 1
     *
     * @generated from field: uint64 place = 1;
     */
    place: bigint;
    /**
     * @generated from field: uint64 player = 2;
     */
    player: bigint;
    /**
     * empty = temporarily unknown
     *
     * @generated from field: string name = 3;
     */
    name: string;
    /**
     * @generated from field: int64 value = 4;
     */
    value: bigint;
};
/**
 * Describes the message teahouse.v1.BoardLine.
 * Use `create(BoardLineSchema)` to create a new message.
 */
export declare const BoardLineSchema: GenMessage<BoardLine>;
/**
 * @generated from message teahouse.v1.HandRequest
 */
export type HandRequest = Message<"teahouse.v1.HandRequest"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
    /**
     * return a part of the record, from this byte on; absent = all of it
     *
     * @generated from field: optional uint32 offset = 3;
     */
    offset?: number | undefined;
};
/**
 * Describes the message teahouse.v1.HandRequest.
 * Use `create(HandRequestSchema)` to create a new message.
 */
export declare const HandRequestSchema: GenMessage<HandRequest>;
/**
 * @generated from message teahouse.v1.HandReply
 */
export type HandReply = Message<"teahouse.v1.HandReply"> & {
    /**
     * a HandArchive (archive.proto), or the part of it at the offset
     *
     * @generated from field: bytes archive = 1;
     */
    archive: Uint8Array;
    /**
     * with an offset: bytes of the whole record
     *
     * @generated from field: uint32 size = 2;
     */
    size: number;
    /**
     * with an offset: of the whole record; if it changes between parts, start again
     *
     * @generated from field: bytes sha256 = 3;
     */
    sha256: Uint8Array;
};
/**
 * Describes the message teahouse.v1.HandReply.
 * Use `create(HandReplySchema)` to create a new message.
 */
export declare const HandReplySchema: GenMessage<HandReply>;
/**
 * TableAction is a move that the table decides without the game. It affects no clock and no prompt. One that is not possible now gets
 * NOT_OFFERED.
 *
 * @generated from enum teahouse.v1.TableAction
 */
export declare enum TableAction {
    /**
     * @generated from enum value: ACTION_UNSPECIFIED = 0;
     */
    ACTION_UNSPECIFIED = 0,
    /**
     * see Opened.draw_offers; it accepts an offer that is already open
     *
     * @generated from enum value: OFFER_DRAW = 1;
     */
    OFFER_DRAW = 1,
    /**
     * @generated from enum value: ACCEPT_DRAW = 2;
     */
    ACCEPT_DRAW = 2,
    /**
     * also withdraws the seat's own offer
     *
     * @generated from enum value: DECLINE_DRAW = 3;
     */
    DECLINE_DRAW = 3,
    /**
     * voids the round; see Opened.aborts
     *
     * @generated from enum value: ABORT = 4;
     */
    ABORT = 4,
    /**
     * at an open table: keeps the chair, but skips the next hands
     *
     * @generated from enum value: SIT_OUT = 5;
     */
    SIT_OUT = 5,
    /**
     * @generated from enum value: SIT_IN = 6;
     */
    SIT_IN = 6,
    /**
     * with Seating.move_offered: gives up the chair and its total for a ticket in the same queue; see Released
     *
     * @generated from enum value: MOVE_TABLE = 7;
     */
    MOVE_TABLE = 7
}
/**
 * Describes the enum teahouse.v1.TableAction.
 */
export declare const TableActionSchema: GenEnum<TableAction>;
/**
 * @generated from enum teahouse.v1.AutoPlay
 */
export declare enum AutoPlay {
    /**
     * @generated from enum value: AUTO_UNCHANGED = 0;
     */
    AUTO_UNCHANGED = 0,
    /**
     * @generated from enum value: AUTO_ON = 1;
     */
    AUTO_ON = 1,
    /**
     * @generated from enum value: AUTO_OFF = 2;
     */
    AUTO_OFF = 2
}
/**
 * Describes the enum teahouse.v1.AutoPlay.
 */
export declare const AutoPlaySchema: GenEnum<AutoPlay>;
/**
 * @generated from service teahouse.v1.Board
 */
export declare const Board: GenService<{
    /**
     * Show returns part of a leaderboard. A hand's result appears a second or two after it is settled.
     *
     * @generated from rpc teahouse.v1.Board.Show
     */
    show: {
        methodKind: "unary";
        input: typeof BoardRequestSchema;
        output: typeof BoardReplySchema;
    };
}>;
/**
 * App carries the operator's own calls.
 *
 * @generated from service teahouse.v1.App
 */
export declare const App: GenService<{
    /**
     * Call runs a custom RPC. Replace the * with the RPC's name, as in app.inventory. The gateway never resends
     * it, so after OUTCOME_UNKNOWN the handler has run once or not at all. Retry only with an idempotency key.
     *
     * @generated from rpc teahouse.v1.App.Call
     */
    call: {
        methodKind: "unary";
        input: typeof AppRequestSchema;
        output: typeof AppReplySchema;
    };
}>;
