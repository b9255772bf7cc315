import { type DescMessage, type MessageInitShape, type MessageShape } from "@bufbuild/protobuf";
import type { Api } from "./api.js";
export declare const isRead: (method: string) => boolean;
/** Calls a method that isRead accepts. Their requests have only numbers, strings and booleans. */
export declare function read<Q extends DescMessage, R extends DescMessage>(api: Pick<Api, "read">, method: string, request: Q, about: MessageInitShape<Q>, reply: R): Promise<MessageShape<R>>;
