// The invitations to rooms that the player has not answered. The cluster stores none, so the browser keeps them across a reload.
import { tick } from "svelte";
import type { Client, ClientState } from "../../net/client";
import { Code } from "../../proto/wire";
import { peopleOf } from "../people/people.svelte";
import { address } from "../route.svelte";
import { isOptional, isPractice } from "../table/leave";
import { playerName } from "../texts";
import { toast } from "../toasts.svelte";
import { spoken } from "./code";
import { enterRoom } from "./enter";
import { t } from "./words";

export interface Invitation {
  code: number;
  by?: { player: string; name: string }; // absent for a link
  to: string; // the invited player
  until: number;
}

const key = "teahouse.invitations";
const most = 3; // the oldest goes first
const keptMs = 30 * 60_000; // longer than most rounds

function load(): Invitation[] {
  try {
    return (JSON.parse(localStorage.getItem(key) ?? "[]") as Invitation[]).filter(({ until }) => until > Date.now());
  } catch {
    return [];
  }
}

class Invitations {
  #all: Invitation[] = $state.raw(load());
  listed = $state(false); // the screen shows them as cards

  of(player: bigint | undefined): Invitation[] {
    return this.#all.filter(({ to }) => to === String(player));
  }

  /** Replaces an earlier invitation to the same room or by the same friend. */
  add(player: bigint, code: number, by?: Invitation["by"]): Invitation {
    const invitation = { code, by: by ?? this.of(player).find((old) => old.code === code)?.by, to: String(player), until: Date.now() + keptMs };
    this.drop((old) => old.code === code || (!!by && old.by?.player === by.player));
    this.#keep([invitation, ...this.#all].slice(0, most));
    return invitation;
  }

  drop(isOver: (invitation: Invitation) => boolean): void {
    if (this.#all.some(isOver)) this.#keep(this.#all.filter((invitation) => !isOver(invitation)));
  }

  #keep(all: Invitation[]): void {
    this.#all = all;
    try {
      localStorage.setItem(key, JSON.stringify(all));
    } catch {
      // A reload then loses them.
    }
  }
}

export const invitations = new Invitations();

/** What keeps the player from entering a room at no cost. A round against others has to end first. */
export function engagement({ bound, table, room, ticket, joining }: ClientState): "round" | "practice" | "room" | "queue" | undefined {
  const seat = table?.match ? undefined : table;
  if (bound !== 0n && !isOptional(seat)) return "round";
  if (isPractice(seat) && !seat?.ended) return "practice";
  if (room) return "room";
  return ticket || joining ? "queue" : undefined;
}

export function headline({ by, code }: Invitation): string {
  return by ? t("invites", { name: playerName(by.name), code: spoken(code) }) : t("invitedTo", { code: spoken(code) });
}

/** Enters the room of an invitation or a link, or says why that is impossible. A blocked player reads what a late or removed one does. */
export async function accept(client: Client, code: number): Promise<void> {
  const by = invitations.of(client.state.player?.id).find((invitation) => invitation.code === code)?.by;
  if (by && (await peopleOf(client).isNoFriend(BigInt(by.player)))) {
    invitations.drop((invitation) => invitation.code === code);
    toast(t("noLongerFriends", { name: playerName(by.name) }), { about: "room", ms: 15_000 });
    return;
  }
  const outcome = await enterRoom(client, code);
  if (outcome === Code.OK) location.hash = address("room");
  const final = outcome === Code.ROOM_UNKNOWN || outcome === Code.KICKED;
  if (final || outcome === Code.OK) invitations.drop((invitation) => invitation.code === code);
  if (!final) return;
  await tick(); // this toast replaces that of the notice
  const { room } = client.state;
  const text = t(outcome === Code.KICKED ? "invitedButRemoved" : "invitationOver", { code: spoken(code) });
  toast(text, { about: "room", ms: 15_000, holds: () => client.state.room?.code === room?.code });
}
