<!-- The limit on public chat, and the lobby's messages. -->
<script lang="ts">
  import type { Live } from "./live.svelte";
  import { playerPage, type Desk, type Message } from "./moderation";
  import More from "./More.svelte";
  import { Paged } from "./paged.svelte";
  import { Polled } from "./polled.svelte";
  import Rows from "./Rows.svelte";
  import { messageText, moment, t } from "./words";

  let { live, desk }: { live: Live; desk: Desk } = $props();

  interface Limit { allow: "everyone" | "established" | "accounts"; hands: number }
  const limits: Limit[] = [{ allow: "everyone", hands: 0 }, ...[1, 5, 20].map((hands) => ({ allow: "established" as const, hands })), { allow: "accounts", hands: 0 }];
  const describe = (l: Limit) => t(`c_${l.allow}`, { n: l.hands });
  const choice = (l: Limit) => (l.allow === "established" ? t("guestsAfter", { n: l.hands }) : describe(l)); // an option cannot wrap

  const current = new Polled<Limit>();
  const limit = $derived(current.value);
  $effect(() => {
    void desk.done;
    return current.follow(() => live.post<Limit>("rpc/public-chat", {}));
  });

  let refreshed = $state(0);
  const list = new Paged<Message>();
  $effect(() => {
    void [desk.done, refreshed];
    list.load(async (cursor) => {
      const reply = await live.post<{ messages: Message[]; next: string }>("rpc/messages", { before: cursor || "0" });
      return { items: reply.messages, next: reply.next };
    });
  });

  /** change offers the other limits, and preselects none. */
  function change(from: Limit): void {
    const others = limits.filter((l) => describe(l) !== describe(from));
    desk.confirm({
      title: t("publicChat"),
      says: t("publicChatSays", { now: describe(from) }),
      field: { label: t("mayPost"), choices: [["", t("choose")], ...others.map((l, i) => [String(i), choice(l)] as const)] },
      act: (i) => live.post("rpc/public-chat", others[Number(i)]!),
    });
  }
  const remove = (m: Message) => desk.confirm({ title: t("removeMessage"), says: t("removeSays", { name: messageText(m) }), act: () => live.post("rpc/remove-messages", { number: m.number }) });
</script>

<section class="card stack" aria-label={t("publicChat")}>
  <h2>{t("publicChat")}</h2>
  {#if current.error}<p class="bad" role="alert">{current.error}</p>{/if}
  {#if limit}
    <p class="row">
      <span class="quiet">{t("mayPost")}</span> <b>{describe(limit)}</b>
      {#if desk.acts}<button class="button small" onclick={() => change(limit)}>{t("change")}</button>{/if}
    </p>
  {/if}
</section>

<section class="card" aria-label={t("k_lobby")}>
  <header>
    <h2>{t("k_lobby")}</h2>
    <span class="right"><button class="button small" onclick={() => refreshed++}>{t("refresh")}</button></span>
  </header>
  {#if list.items?.length}
    <Rows label={t("k_lobby")} head={[t("when"), t("player"), t("message"), t("what")]}>
      {#each list.items as m (m.number)}
        <tr>
          <td>{moment(m.at_unix_ms)}</td>
          <td><a href={playerPage(m.player)}><bdi>{m.name || m.player}</bdi></a></td>
          <td><bdi>{messageText(m)}</bdi></td>
          <td>{#if desk.acts}<button class="button small danger" onclick={() => remove(m)}>{t("remove")}</button>{/if}</td>
        </tr>
      {/each}
    </Rows>
  {/if}
  <More {list} empty={t("noMessages")} />
</section>
