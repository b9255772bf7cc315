<!-- A form that says beside its button why it was refused: <Form does={t("login")} send={async () => code}>…</Form> -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { codeOf } from "../../engine/outcome";
  import { Code } from "../../proto/wire";
  import { explain } from "../texts";

  interface Props {
    does: string; // on the button
    danger?: boolean;
    wrong?: string; // shown for LOGIN_WRONG, where the form asks for no name and password
    banned?: string; // shown for BANNED
    send: () => Promise<Code | void>; // what it throws is a refusal too
    children?: Snippet;
  }
  let { does, danger = false, wrong, banned, send, children }: Props = $props();

  let busy = $state(false);
  let refusal = $state("");
  const particular: Partial<Record<Code, string>> = $derived({ [Code.LOGIN_WRONG]: wrong, [Code.BANNED]: banned });
  const text = (code: Code): string => (code === Code.OK ? "" : particular[code] || explain(code));

  async function submit(e: SubmitEvent) {
    e.preventDefault();
    busy = true;
    try {
      refusal = text((await send()) ?? Code.OK);
    } catch (err) {
      refusal = text(codeOf(err)) || explain(err);
    } finally {
      busy = false;
    }
  }
</script>

<form onsubmit={submit}>
  {@render children?.()}
  {#if refusal}<p class="bad" role="alert">{refusal}</p>{/if}
  <button class={["button", danger ? "danger" : "accent"]} disabled={busy}>{does}</button>
</form>

<style>
  form {
    display: grid;
    gap: var(--s3);
  }
  .button {
    justify-self: start;
  }
  .danger {
    border-color: var(--bad);
    color: var(--bad);
  }
</style>
