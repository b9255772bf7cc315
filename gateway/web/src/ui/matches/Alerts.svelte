<!-- Keeps the menu's badge current, and announces news about matches. -->
<script lang="ts">
  import { onMount } from "svelte";
  import type { Client } from "../../net/client";
  import { Code, MatchChanged_Kind as Kind, type MatchChanged, type Room } from "../../proto/wire";
  import type { Attention } from "../attention.svelte";
  import { address, type Route } from "../route.svelte";
  import { settings } from "../settings.svelte";
  import { retract, toast } from "../toasts.svelte";
  import { isFinished, isYourTurn, titleOf } from "./describe";
  import { listOf } from "./list.svelte";
  import { t } from "./words";

  let { client, route, attention, count }: { client: Client; route: Route; attention: Attention; count: (due: number) => void } = $props();

  const list = $derived(listOf(client));
  $effect(() => count(list.reply?.matches.filter((m) => isYourTurn(m) || isFinished(m)).length ?? 0));

  // A room closes when it starts a match, and its members go to the table.
  let lastRoom: Room | undefined;
  $effect(() => void (lastRoom = $client.room ?? lastRoom));

  async function announce({ kind, id, ticket, code }: MatchChanged): Promise<void> {
    const open = (): void => void (location.hash = address("matches", String(id)));
    const watched = client.state.match === id;
    if (kind === Kind.STARTED && ticket === 0n && lastRoom?.play?.correspondence && !client.state.room && route.at.page === "room") {
      lastRoom = undefined;
      route.go("matches", String(id));
    }
    await list.refresh();
    if (kind === Kind.UNQUEUED) return toast(t(code === Code.WAS_AWAY ? "expiredNotice" : "closedNotice"), { ms: 15_000 });
    const match = list.reply?.matches.find((m) => m.id === id);
    if (!match || (kind === Kind.YOUR_TURN && !match.yourTurn) || (kind === Kind.STARTED && match.restoredUnixMs > 0n)) return;
    const { bound } = client.state;
    const about = { match: titleOf(match) };
    const text = t(isFinished(match) ? "finishedNotice" : match.yourTurn ? "turnNotice" : "startedNotice", about);
    if (document.hidden) attention.call(text, `● ${text}`, settings);
    if (watched || (route.at.page === "matches" && route.at.of === String(id))) return;
    retract(t("startedNotice", about));
    // One stray tap must not take a player away from a live table.
    toast(text, bound !== 0n && route.at.page === "table" ? {} : { does: t("open"), act: open });
  }

  onMount(() =>
    client.listen((told) => {
      if (told.case === "matchChanged") void announce(told.value);
      if (told.case === "missed") void list.refresh();
    }));
</script>
