<!-- Announces maintenance, during which no new game starts. -->
<script lang="ts">
  import { moment } from "../texts";
  import { t } from "./words";

  let { starts }: { starts: number } = $props();
</script>

<p class="card soon" role="status">{starts > Date.now() ? t("maintenanceAt", { time: moment(starts) }) : t("maintenanceNow")}</p>

<style>
  .soon {
    max-width: 1240px;
    margin: 0 auto var(--s4);
    padding-block: var(--s3);
  }
</style>
