import { create, fromBinary, toBinary, type MessageInitShape } from "@bufbuild/protobuf";
import { afterEach, expect, test, vi } from "vitest";
import { Code, EnvelopeSchema, LoginReplySchema } from "../src/proto/wire";
import { connect } from "./index";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** A WebSocket over TLS to a gateway that is so many milliseconds there and back. */
const linked = (trip: number) => class {
  onopen?: () => void;
  onmessage?: (e: { data: ArrayBuffer }) => void;
  readyState = 1;
  constructor() {
    setTimeout(() => this.onopen?.(), 3 * trip);
  }
  send(data: Uint8Array) {
    const answer = (body: MessageInitShape<typeof EnvelopeSchema>["body"]) =>
      setTimeout(() => this.onmessage?.({ data: toBinary(EnvelopeSchema, create(EnvelopeSchema, { body })).slice().buffer }), trip);
    const { body } = fromBinary(EnvelopeSchema, data);
    const payload = toBinary(LoginReplySchema, create(LoginReplySchema, { player: 7n }));
    if (body.case === "hello") answer({ case: "welcome", value: { version: 2 } });
    if (body.case === "call") answer({ case: "reply", value: { id: body.value.id, payload } });
  }
  close() {}
};

const outcome = (options: Parameters<typeof connect>[1]): Promise<Code> =>
  connect("http://127.0.0.1", options).then((client) => (client.close(), Code.OK), (err) => err.code);

test("a client logs in at a round trip of 7.5 s, unless its own timeout is shorter", async () => {
  vi.useFakeTimers();
  const codes = Promise.all([outcome({ WebSocket: linked(7500) }), outcome({ WebSocket: linked(7500), timeout: 30_000 })]);
  await vi.advanceTimersByTimeAsync(100_000);
  expect(await codes).toEqual([Code.OK, Code.UNAVAILABLE]);
});

const request = "A".repeat(26);
const proxy = () => new Response("Unauthorized", { status: 401 });
const nobody = () => Response.json({ status: 401, code: "NOT_LOGGED_IN", request }, { status: 401 });
const player = () => Response.json({ player: "7" });

test.each([
  ["keeps the guest after a proxy's 401", [proxy, player], Code.OK, 0],
  ["keeps the guest when it gives up", [proxy], Code.UNAVAILABLE, 0],
  ["asks again for a new guest", [nobody, proxy, nobody, player], Code.OK, 2],
])("a login by cookie %s", async (_, answers, code, guests) => {
  const paths: string[] = [];
  vi.stubGlobal("fetch", async (url: string) => answers[Math.min(paths.push(url), answers.length) - 1]!());
  vi.stubGlobal("WebSocket", linked(1));
  vi.spyOn(Math, "random").mockReturnValue(0);
  expect(await outcome({ cookie: true, timeout: code === Code.OK ? undefined : 1 })).toBe(code);
  if (code !== Code.OK) await new Promise((done) => setTimeout(done, 400)); // the pause of the login that it has left
  expect(paths.filter((path) => path.endsWith("auth/guest"))).toHaveLength(guests);
});
