import { expect, test } from "vitest";
import { rounds, type Look } from "./browser.ts";
import { stage, swift } from "./cluster.ts";
import { Player } from "./player.ts";
import { shown } from "./scenario.ts";

// What only a long evening shows.
const on = stage("--nodes", "1", ...swift);
const desktop: Look = { size: "1440x900", theme: "night", language: "en" };
const allReloads = 10 * rounds;
const allHands = 8 * Math.floor((20 * rounds) / 8); // whole rounds of eight hands

async function practise(look: Look, hands: number) {
  const p = await Player.enter(on, look);
  for (const selector of ["form .main", ".cards .card:last-child", `.choices fieldset:last-child label:has-text('${hands}')`, ".hero .main"]) await p.tap(selector);
  const tools = await p.page.context().newCDPSession(p.page);
  await tools.send("Performance.enable", { timeDomain: "threadTicks" });
  const metric = async (name: string) => (await tools.send("Performance.getMetrics")).metrics.find((m) => m.name === name)!.value;
  return { p, tools, metric };
}

test("what a frame costs", async () => {
  const { p, metric } = await practise(desktop, 1);
  await p.page.locator("[data-call=swap]").waitFor();
  const frames = await p.page.evaluateHandle(() => {
    const times: number[] = [];
    const note = (time: number) => times.push(time) && requestAnimationFrame(note);
    requestAnimationFrame(note);
    return times;
  });
  const before = await metric("TaskDuration");
  await p.hurry();
  await p.page.locator("dialog .place").first().waitFor();
  const busy = (await metric("TaskDuration")) - before;
  const gaps = (await frames.jsonValue()).flatMap((time, i, all) => (i > 0 ? time - all[i - 1]! : [])).sort((a, b) => a - b);
  const gap = (share: number) => gaps[Math.floor(gaps.length * share)]!.toFixed(1);
  console.log(`${gaps.length} frames, ${((busy * 1000) / gaps.length).toFixed(2)} ms of the main thread each; ${gap(0.5)} ms apart, 99 % within ${gap(0.99)}`);
  expect(p.wrong).toEqual({});
  await p.page.context().close();
});

test(`after each of ${allReloads} reloads the table is as it was`, { timeout: 1_800_000 }, async () => {
  const { p } = await practise({ ...desktop, still: true }, 8);
  const turn = ".table:has([data-discard]) [role=option].live:not([aria-disabled=true])";
  for (let reloads = 0; reloads < allReloads; ) {
    await p.until(`${turn}, dialog .place`);
    if (await p.page.locator("dialog .place").isVisible()) {
      await again(p);
      continue;
    }
    const before = await shown(p.page, ".felt :is(.rivers, .mine, .opponent)");
    await p.page.reload();
    await p.page.locator(turn).first().waitFor();
    expect(await shown(p.page, ".felt :is(.rivers, .mine, .opponent)"), `reload ${++reloads}`).toEqual(before);
    await p.page.waitForTimeout(300); // a question takes no answer in its first moment
    await p.act();
  }
  expect(p.wrong).toEqual({});
  await p.page.context().close();
});

async function again(p: Player) {
  await p.tap("dialog .accent.last");
  await p.page.locator("dialog .place").first().waitFor({ state: "detached" });
  await p.page.locator(".mine [role=option]").first().waitFor();
}

test(`${allHands} hands leave nothing behind`, { timeout: 7_200_000 }, async () => {
  await on.cluster.hasten();
  const { p, tools, metric } = await practise({ ...desktop, size: "390x844", still: true }, 8);
  const megabytes: number[] = [];
  await p.hurry();
  for (let hands = 8; hands <= allHands; hands += 8) {
    await p.page.locator("dialog .place").first().waitFor({ timeout: 0 });
    await p.page.locator("dialog p.good").waitFor(); // the seal
    await again(p);
    await tools.send("HeapProfiler.collectGarbage");
    megabytes.push((await metric("JSHeapUsedSize")) / 1e6);
    console.log(`${hands} hands: ${megabytes.at(-1)!.toFixed(1)} MB, ${await metric("Nodes")} nodes, ${await metric("JSEventListeners")} listeners`);
  }
  expect(megabytes.at(-1)! - megabytes[0]!).toBeLessThan(5);
  expect([await p.stayed(), p.wrong]).toEqual([true, {}]);
});
