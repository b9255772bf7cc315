<!-- The connection has ended for good. -->
<script lang="ts">
  import type { Connection } from "../net/client";
  import { Code } from "../proto/wire";
  import Notice from "./Notice.svelte";
  import { explain, t } from "./texts";

  let { connection }: { connection: Connection } = $props();
  const reload = () => location.reload();
</script>

{#if connection.code === Code.VERSION_UNSUPPORTED}
  <Notice lobby={false} title={t("newVersion")} says={t("newVersionSays")} does={t("reload")} act={reload} />
{:else}
  <Notice lobby={false} title={t("ended")} says={explain(connection)} does={t("again")} act={reload} />
{/if}
