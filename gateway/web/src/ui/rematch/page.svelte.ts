// The rematch of this page, which the result sheet, the room and the bar share.
import type { Client } from "../../net/client";
import { address, place, replace } from "../route.svelte";
import { Rematch, type Surroundings } from "./rematch";

const key = "teahouse.rematch";

const browser: Surroundings = {
  load() {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  },
  save(text) {
    try {
      localStorage.setItem(key, text);
    } catch {
      // Without storage, a reload leaves the player in an ordinary room.
    }
  },
  show(page) {
    if (page === "room") location.hash = address("room");
    else if (["room", "table"].includes(place(location.hash).page)) replace("lobby", "");
  },
};

const all = new WeakMap<Client, Rematch>();

export function liveRematch(client: Client): Rematch {
  let rematch = all.get(client);
  if (!rematch) all.set(client, (rematch = new Rematch(client, browser)));
  return rematch;
}

/** The number of panels that are part of a screen. The bar appears only while there is none. */
export const embedded = $state({ panels: 0 });
