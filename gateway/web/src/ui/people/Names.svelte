<!-- A sentence in which players' names open their profiles: <Names {client} {people} sentence={(names) => t("against", { names })} />. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import { count, t as common } from "../texts";
  import Name from "./Name.svelte";

  interface Props {
    client: Client;
    people: readonly { player: bigint; name: string; rating?: bigint }[];
    sentence?: (names: string) => string;
  }
  let { client, people, sentence = (names) => names }: Props = $props();

  const mark = "\0";
  const [before, after] = $derived(sentence(mark).split(mark));
</script>

{before}{#if after !== undefined}{#each people as { player, name, rating }, i (player)}{i > 0 ? common("listed") : ""}<Name {client} {player} {name} />{rating
        ? ` (${count(rating)})`
        : ""}{/each}{after}{/if}
