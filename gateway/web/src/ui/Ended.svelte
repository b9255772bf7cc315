<!-- The connection has ended for good. -->
<script lang="ts">
  import { Code } from "../proto/wire";
  import Notice from "./Notice.svelte";
  import { explain, t } from "./texts";

  let { code }: { code: Code } = $props();
  const reload = () => location.reload();
</script>

{#if code === Code.VERSION_UNSUPPORTED}
  <Notice lobby={false} title={t("newVersion")} says={t("newVersionSays")} does={t("reload")} act={reload} />
{:else}
  <Notice lobby={false} title={t("ended")} says={explain(code)} does={t("again")} act={reload} />
{/if}
