import { afterEach, expect, test, vi } from "vitest";
import { Api } from "./api";
import type { Ears } from "./line";
import { diagnosed, onRejected } from "./origin";

afterEach(() => vi.unstubAllGlobals());

function gateway(status: number): { shown: string[]; asked: string[] } {
  const shown: string[] = [];
  const asked: string[] = [];
  onRejected((why) => shown.push(why));
  vi.stubGlobal("location", { origin: "https://a.example:8443" });
  vi.stubGlobal("fetch", (url: string) => {
    asked.push(url);
    return Promise.resolve(Response.json({ status, detail: "add --origin", request: "A".repeat(26) }, { status }));
  });
  return { shown, asked };
}

test("a rejected login shows the explanation", async () => {
  const { shown } = gateway(403);
  await expect(new Api("").resume()).rejects.toThrow("403");
  expect(shown).toEqual(["add --origin"]);
});

test("sockets that never open ask for the reason once", async () => {
  const { shown, asked } = gateway(403);
  const ends: Ears[] = [];
  const open = diagnosed("", (ears) => {
    ends.push(ears);
    return { send: vi.fn(), close: vi.fn() };
  });
  const closed = vi.fn();
  for (let i = 0; i < 3; i++) open({ opened: vi.fn(), received: vi.fn(), closed });
  const [worked, ...failed] = ends;
  worked?.opened();
  worked?.closed("broke");
  expect(asked).toEqual([]);
  for (const ears of failed) ears.closed("refused");
  await vi.waitFor(() => expect(shown).toEqual(["add --origin"]));
  expect(asked).toEqual(["/ws?origin=https%3A%2F%2Fa.example%3A8443"]);
  expect(closed).toHaveBeenCalledTimes(3);
});
