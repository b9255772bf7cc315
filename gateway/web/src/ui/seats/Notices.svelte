<!-- Announces the result of a round that the player has left, a chair lost while away, and a request for a rematch. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { Client } from "../../net/client";
  import { playerName } from "../texts";
  import { retract, toast } from "../toasts.svelte";
  import { announcement } from "./outcome";
  import { rematch } from "./rematch";
  import { unseated } from "./status";
  import { t } from "./words";

  let { client }: { client: Client } = $props();

  const result = $derived($client.roundResult);
  const offer = $derived($client.rematchOffer);
  const lostChair = $derived(unseated[$client.unseated?.reason ?? ""]);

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
    if (!offer) return;
    const { table, by } = offer;
    untrack(() => toast(t("rematchOffered", { name: playerName(by?.name) }), { does: t("acceptRematch"), act: () => void rematch(client, table), about: "rematch", ms: 30_000 }));
    return () => retract("rematch");
  });
</script>
