<!-- Keeps the menu's badge and the page's title current, and announces news about matches and challenges. -->
<script lang="ts">
  import { onMount } from "svelte";
  import type { Client } from "../../net/client";
  import { ChallengeChanged_Kind as Change, Code, MatchChanged_Kind as Kind, type ChallengeChanged, type MatchChanged, type MatchNews, type Room } from "../../proto/wire";
  import type { Attention } from "../attention.svelte";
  import { awaits, endOf, opponentsOf } from "../challenges/describe";
  import { t as challenges } from "../challenges/words";
  import { address, type Route } from "../route.svelte";
  import { settings } from "../settings.svelte";
  import { playerName, t as common } from "../texts";
  import { toast } from "../toasts.svelte";
  import { gameName, isFinished, isYourTurn, outOf, titleOf } from "./describe";
  import { listOf } from "./list.svelte";
  import { t } from "./words";

  let { client, route, attention, count }: { client: Client; route: Route; attention: Attention; count: (due: number, turns: number) => void } = $props();

  const list = $derived(listOf(client));
  $effect(() => {
    const { matches = [], challenges = [], endedChallenges = [] } = list.reply ?? {};
    const received = challenges.filter((c) => awaits(c, client.state.player?.id));
    count(matches.filter((m) => isYourTurn(m) || isFinished(m) || m.unread > 0 || m.drawOffered).length + received.length + endedChallenges.length, matches.filter(isYourTurn).length);
  });

  /** Shows a toast that leads to a match, or with "" to the list. One stray tap must not take a player away from a live table. */
  function show(text: string, of: string, about: string, current = (): boolean => true): void {
    const playing = client.state.bound !== 0n && route.at.page === "table";
    const there = (): boolean => route.at.page === "matches" && route.at.of === of;
    if (playing || there()) toast(text, { about, holds: current });
    else toast(text, { about, holds: () => current() && !there(), does: t("open"), act: () => void (location.hash = address("matches", of)) });
  }

  // A room closes when it starts a match, and its members go to the table.
  let lastRoom: Room | undefined;
  $effect(() => void (lastRoom = $client.room ?? lastRoom));

  async function announce({ kind, id, ticket, code }: MatchChanged): Promise<void> {
    const watched = client.state.match === id;
    if (kind === Kind.STARTED && ticket === 0n && lastRoom?.play?.correspondence && !client.state.room && route.at.page === "room") {
      lastRoom = undefined;
      route.go("matches", String(id));
    }
    await list.refresh();
    if (kind === Kind.UNQUEUED) return toast(t(code === Code.WAS_AWAY ? "expiredNotice" : "closedNotice"), { ms: 15_000 });
    const match = list.reply?.matches.find((m) => m.id === id);
    if (!match || (kind === Kind.YOUR_TURN && !match.yourTurn) || (kind === Kind.STARTED && match.restoredUnixMs > 0n)) return;
    const text = t(isFinished(match) ? "finishedNotice" : match.yourTurn ? "turnNotice" : "startedNotice", { match: titleOf(match) });
    if (document.hidden) attention.call(text, `● ${text}`, settings);
    if (watched || (route.at.page === "matches" && route.at.of === String(id))) return;
    show(text, String(id), `match ${id}`, () => list.find(id)?.yourTurn === match.yourTurn);
  }

  async function report({ id, body }: MatchNews): Promise<void> {
    if (body.case === "said" && client.state.table?.match === id) return; // the table's chat shows it
    await list.refresh();
    const match = list.find(id);
    if (!match || client.state.match === id) return;
    if (body.case === "out") show(t("outNotice", { why: outOf(body.value), match: titleOf(match) }), "", `match ${id}`);
    if (body.case === "drawOffered" && match.drawOffered) show(t("drawNotice", { match: titleOf(match) }), String(id), `draw ${id}`, () => !!list.find(id)?.drawOffered);
    if (body.case === "said" && settings.chat) show(t("saidNotice", { name: playerName(body.value.name), match: titleOf(match) }), String(id), `said ${id}`, () => !!list.find(id)?.unread);
  }

  async function challenged({ kind, id, by, title }: ChallengeChanged): Promise<void> {
    const find = () => list.reply?.challenges.find((c) => c.id === id);
    const before = find();
    await list.refresh();
    if (kind === Change.KIND_UNSPECIFIED || !(kind in Change)) return;
    const challenge = find() ?? before;
    const game = gameName(challenge?.play?.game ?? "", title) || common("game");
    const name = (by ? [by] : opponentsOf(challenge, client.state.player?.id)).map((p) => playerName(p.name)).join(common("listed"));
    const goesOn = kind === Change.RECEIVED || kind === Change.ACCEPTED;
    const received = challenge?.rematch ? "rematchReceived" : "received";
    const text = goesOn ? challenges(kind === Change.RECEIVED ? received : "accepted", { name, game }) : endOf(kind, !!by, name, game);
    if (kind === Change.RECEIVED && document.hidden) attention.call(text, `● ${text}`, settings);
    const unanswered = (): boolean => !!list.reply?.challenges.some((c) => c.id === id && awaits(c, client.state.player?.id));
    show(text, "", `challenge ${id}`, kind === Change.RECEIVED ? unanswered : undefined);
  }

  onMount(() =>
    client.listen((told) => {
      if (told.case === "matchChanged") void announce(told.value);
      if (told.case === "matchNews") void report(told.value);
      if (told.case === "challengeChanged") void challenged(told.value);
      if (told.case === "missed") void list.refresh();
    }));
</script>
