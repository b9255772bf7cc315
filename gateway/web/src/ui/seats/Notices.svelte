<!-- Announces what happened while the player was elsewhere or offline, and a stalled table. It shows a rematch, and keeps the screen on during a game. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { Client } from "../../net/client";
  import { AutoPlayChanged_Reason } from "../../proto/wire";
  import { entry } from "../account/entry.svelte";
  import Bar from "../rematch/Bar.svelte";
  import { markSeen } from "../room/seen.svelte";
  import { retract, toast } from "../toasts.svelte";
  import { announcement } from "./outcome";
  import { dueAt, patienceMs, watchUnplayable } from "./stall";
  import { unseated } from "./status";
  import { keepAwake } from "./wake";
  import { t } from "./words";

  let { client }: { client: Client } = $props();

  const result = $derived($client.roundResult);
  const lostChair = $derived($client.unseated && (unseated[$client.unseated.reason] ?? "youLostSeat"));
  const moves = $derived($client.tableMoves);
  const playing = $derived($client.bound !== 0n && !$client.table?.ended);

  /** When the player's return has last ended auto-play. A page that is reloaded receives earlier returns again. */
  const returned = $derived.by(() => {
    const { log = [], seat } = $client.table ?? {};
    const own = log.findLast(({ what }) => what.kind === "auto-play" && what.seat === seat);
    if (own?.what.kind !== "auto-play") return undefined;
    if (own.late && own.replayed) return undefined;
    return !own.what.on && own.what.why === AutoPlayChanged_Reason.AWAY ? own.at : undefined;
  });

  // A later login may report this round as missed: the cluster cannot know what has reached the page.
  const shown = $derived($client.lastEnded);
  $effect(() => {
    const { player } = client.state;
    if (shown && player) markSeen("result", player.id, shown);
  });

  let unplayable = $state(false);
  $effect(() => watchUnplayable(client, (now) => (unplayable = now)));
  const due = $derived.by(() => {
    if (unplayable && playing) return 0;
    return entry.has("deadlines") ? dueAt($client) : undefined; // in the playground, an expired clock waits
  });
  $effect(() => {
    if (due === undefined) return;
    const announce = (): void => toast(t("stalled"), { about: "stalled", ms: 3_600_000 });
    const timer = setTimeout(announce, Math.max(0, due - Date.now()) + patienceMs);
    return () => {
      clearTimeout(timer);
      retract("stalled");
    };
  });

  $effect(() => (playing ? keepAwake() : undefined));
  $effect(() => {
    if (!result) return;
    untrack(() => {
      toast(announcement(result), { ms: 20_000 });
      client.dismissRoundResult();
    });
  });
  $effect(() => {
    if (!lostChair) return;
    untrack(() => toast(t(lostChair), { about: "chair", ms: 20_000 }));
    return () => retract("chair");
  });
  $effect(() => {
    if (moves) untrack(() => toast(t("youMove"), { ms: 10_000 }));
  });
  $effect(() => {
    if (!returned) return;
    untrack(() => toast(t("youReturned"), { about: "returned", ms: 10_000 }));
    return () => retract("returned");
  });
</script>

<Bar {client} />
