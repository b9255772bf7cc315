import { create, fromBinary, toBinary, type MessageInitShape } from "@bufbuild/protobuf";
import dns from "node:dns";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { WebSocketServer } from "ws";
import { Code, EnvelopeSchema, LoginReplySchema } from "../src/proto/wire";
import { connect, openClient, webSocket } from "./node";

type Fault = "none" | "down" | "frozen" | "reset" | "503" | "bye" | "login";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

function resolveTo(addresses: string[]): void {
  const lookup = (_host: string, _options: unknown, done: (...args: unknown[]) => void) => setImmediate(done, null, addresses.map((address) => ({ address, family: 4 })));
  vi.spyOn(dns, "lookup").mockImplementation(lookup as never);
}

/** Starts a gateway for each fault behind one name. `tried` lists the gateways that have got a connection. */
async function gateways(...faults: Fault[]) {
  const tried: number[] = [];
  const sockets: Socket[] = [];
  const addresses = faults.map((_, i) => `127.0.0.${i + 1}`);
  const upgrader = new WebSocketServer({ noServer: true });
  let port = 0;
  for (const [i, fault] of faults.entries()) {
    if (fault === "down") continue;
    const server = createServer().on("upgrade", (request, socket: Socket, head) => {
      tried.push(i);
      sockets.push(socket.on("error", () => undefined));
      expect(request.headers.host).toBe(`play.test:${port}`);
      if (fault === "frozen") return void vi.advanceTimersByTime(8100);
      if (fault === "reset") return void socket.destroy();
      if (fault === "503") return void socket.end("HTTP/1.1 503 Service Unavailable\r\n\r\n");
      upgrader.handleUpgrade(request, socket, head, (ws) => ws.on("message", (data: Buffer) => {
        const send = (body: MessageInitShape<typeof EnvelopeSchema>["body"]) => ws.send(toBinary(EnvelopeSchema, create(EnvelopeSchema, { body })));
        const { body } = fromBinary(EnvelopeSchema, data);
        const payload = toBinary(LoginReplySchema, create(LoginReplySchema, { player: 7n, token: "token" }));
        if (fault === "bye") return send({ case: "bye", value: { code: Code.SERVER_FULL, reconnect: true } });
        if (body.case === "hello") send({ case: "welcome", value: { version: 2 } });
        if (body.case === "call") send({ case: "reply", value: { id: body.value.id, code: fault === "login" ? Code.UNAVAILABLE : Code.OK, payload } });
      }));
    });
    await once(server.listen(port, addresses[i]), "listening");
    ({ port } = server.address() as AddressInfo);
    onTestFinished(() => void server.close());
  }
  const disconnect = () => sockets.forEach((socket) => socket.destroy());
  onTestFinished(disconnect);
  resolveTo(addresses);
  return { url: `http://play.test:${port}`, tried, disconnect };
}

const linux = test.runIf(process.platform === "linux"); // other systems have one loopback address

linux.each(["frozen", "reset", "503", "bye", "login"] as const)("the next address follows the fault %s", async (fault) => {
  const { url, tried } = await gateways("down", fault, "none");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"], shouldAdvanceTime: true });
  (await connect(url)).close();
  expect(tried).toEqual([1, 2]);
});

linux("a lost connection is replaced at the least recently used address", async () => {
  const { url, tried, disconnect } = await gateways("none", "503", "none");
  const client = openClient({ url, socket: webSocket(`${url.replace("http", "ws")}/ws`) });
  onTestFinished(() => client.close());
  await client.guest("Ann");
  for (const want of [[0], [0, 1, 2], [0, 1, 2, 0]]) {
    await expect.poll(() => [client.state.connection.stage, tried], { timeout: 30_000 }).toEqual(["online", want]);
    disconnect();
  }
});

linux("the backoff grows while all addresses refuse", async () => {
  const { url, tried } = await gateways("503", "bye");
  vi.spyOn(Math, "random").mockReturnValue(0.99);
  await expect(connect(url, { timeout: 500 })).rejects.toThrow("no login");
  expect(tried).toEqual([0, 1, 0, 1].slice(0, tried.length));
});

test("TLS gets the name, not the address", async () => {
  const server = createTlsServer({
    SNICallback(name, done) {
      server.emit("name", name);
      done(new Error("no certificate"));
    },
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  resolveTo(["127.0.0.1", "127.0.0.2"]);
  webSocket(`wss://play.test:${(server.address() as AddressInfo).port}/ws`)({ opened() {}, received() {}, closed() {} });
  expect(await once(server, "name")).toEqual(["play.test"]);
});
