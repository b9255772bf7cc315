import { beforeEach, expect, test } from "vitest";
import { clear, dropStale, retract, toast, toasts } from "./toasts.svelte";

beforeEach(clear);
const shown = () => toasts.map(({ text }) => text);

test("a subject has one toast, and so has a text", () => {
  toast("Ann challenges you", { about: "challenge 1" });
  toast("Bob challenges you", { about: "challenge 3" });
  toast("Bob challenges you", { about: "challenge 2" });
  toast("Ann withdrew", { about: "challenge 1" });
  expect(shown()).toEqual(["Bob challenges you", "Ann withdrew"]);
  retract("challenge 2");
  expect(shown()).toEqual(["Ann withdrew"]);
});

test("a toast ends with its cause", () => {
  let asks = true;
  toast("Ann asks", { holds: () => asks });
  toast("Link copied");
  dropStale();
  expect(shown()).toEqual(["Ann asks", "Link copied"]);
  asks = false;
  dropStale();
  expect(shown()).toEqual(["Link copied"]);
});
