<!-- The button that ends a table, with a reason for its players. -->
<script lang="ts">
  import type { Live } from "./live.svelte";
  import type { Desk } from "./moderation";
  import { place, t } from "./words";

  let { live, desk, table }: { live: Live; desk: Desk; table: string } = $props();

  function ask(id: string): void {
    desk.confirm({
      title: t("titled", { what: t("endTable"), name: place(id) }),
      says: t("endTableSays"),
      field: { label: t("endTableReason"), maxLength: 200 },
      act: (reason) => live.post("rpc/end-table", { table: id, reason }),
    });
  }
</script>

{#if desk.acts && !live.moderator}<button class="button small danger" onclick={() => ask(table)}>{t("endTable")}</button>{/if}
