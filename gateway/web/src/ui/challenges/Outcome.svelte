<!-- How a challenge has ended, and with whom. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import type { Challenge } from "../../proto/matches";
  import { gameName } from "../matches/describe";
  import Names from "../people/Names.svelte";
  import { t as common } from "../texts";
  import { endOf, opponentsOf } from "./describe";

  let { client, challenge }: { client: Client; challenge: Challenge } = $props();

  const { outcome, endedBy, seats, play } = $derived(challenge);
  const by = $derived(seats.filter(({ player }) => player !== 0n && player === endedBy));
  const people = $derived((by.length > 0 ? by : opponentsOf(challenge, $client.player?.id)).map(({ player, name }) => ({ player, name })));
  const game = $derived(gameName(play?.game ?? "", play?.title ?? "") || common("game"));
</script>

<p><Names {client} {people} sentence={(names) => endOf(outcome, by.length > 0, people.length > 0 ? names : "", game)} /></p>
