<!-- The ways in which a guest gets an account, or returns to one. -->
<script lang="ts">
  import { t } from "../texts";
  import { entry } from "./entry.svelte";

  let { passwords = true, register = true }: { passwords?: boolean; register?: boolean } = $props();
</script>

<div>
  {#if passwords && entry.options.password}
    {#if register}<button class="button" data-does="register" onclick={() => (entry.form = "register")}>{t("register")}</button>{/if}
    <button class="button" data-does="login" onclick={() => (entry.form = "login")}>{t("login")}</button>
  {/if}
  {#if entry.options.oidcLoginUrl}
    <button class="button" data-does="provider" onclick={() => entry.provider()}>{t("loginWith", { name: entry.options.oidcLabel || t("provider") })}</button>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
</style>
