// Agrees to a draw, comes and goes at an open table, and plays a challenge, all with the npm package.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Code, connect, mayOfferDraw } from "teahouse-client";

const guests = (count) => Promise.all(Array.from({ length: count }, () => connect(process.argv[2])));
const next = (client, name) => new Promise((done) => client.on(name, (value) => value && done(value)));

async function until(holds) {
  for (const end = Date.now() + 60_000; !(await holds()); await sleep(20)) assert(Date.now() < end, `timed out waiting for ${holds}`);
}

async function start(host, guest, settings) {
  const { code } = await host.createRoom(settings);
  await guest.joinRoom(code);
  await guest.ready();
  await host.start();
  return code;
}

async function draw(ann, bo) {
  await start(ann, bo, { game: "gomoku", hands: 1, untimed: true });
  await until(() => ann.table && mayOfferDraw(ann.table));
  await ann.offerDraw();
  assert.deepEqual(await next(bo, "draw"), [ann.table.seat]);
  await bo.acceptDraw();
  assert.equal((await next(ann, "end")).drawn, true);
  await until(() => ann.table.released);
  const [offered, table] = [next(bo, "rematch"), ann.table.id];
  await ann.rematch();
  assert.deepEqual(await offered, { table, player: ann.player.id, name: ann.player.name });
}

async function openTable(ann, bo, cy) {
  const code = await start(ann, bo, { game: "quiz", rules: { questions: 1 }, openSeats: true, turnMs: 300_000 });
  await until(() => ann.table?.question && bo.table?.question);
  await cy.joinRoom(code);
  await until(() => cy.table);
  assert.deepEqual([cy.table.id, cy.table.seat, cy.table.bystanders.map((b) => b.player)], [ann.table.id, -1, [cy.player.id]]);
  await Promise.all([ann.move(1), bo.move(2)]);
  await until(() => cy.table.question);
  assert.deepEqual(cy.table.seats.map((s) => s.here), [true, true, true]);
  assert.equal(cy.table.seats[cy.table.seat].player, cy.player.id);
  assert.equal(await cy.move(3), true);
  await cy.leave();
  assert.equal(cy.table, undefined);
  await cy.takeSeat();
  await until(() => cy.table?.seat === -1);
  await cy.sitOut();
  await until(() => ann.table.bystanders[0]?.sitsOut);
}

async function challenge(ann, bo) {
  const { link } = await ann.sendChallenge({ linkSeats: 1, settings: { game: "quiz", hands: 1 } });
  assert.equal((await ann.matches()).challenges[0].link, link);
  const started = next(ann, "match");
  assert.equal((await bo.acceptChallenge({ link })).state, "started");
  const { id } = await started;
  const news = next(ann, "matchNews");
  await bo.sayInMatch(id, "Good luck");
  assert.equal((await news).message.text, "Good luck");
  assert.equal((await ann.matches()).matches[0].unread, 1);
  assert.deepEqual((await ann.matchChat(id)).map((m) => m.text), ["Good luck"]);
  assert.equal((await ann.matches()).matches[0].unread, undefined);
  await bo.openMatch(id);
  await bo.resign();
  await until(async () => (await ann.matches()).matches[0].state === "finished");
  const received = next(bo, "challenge");
  const rematch = await ann.challengeRematch(id);
  assert.deepEqual([(await received).kind, (await received).id, rematch.rematch], ["received", rematch.id, id]);
  assert.equal((await bo.declineChallenge(rematch.id)).state, "ended");
  await assert.rejects(bo.acceptChallenge(rematch.id), { code: Code.CHALLENGE_GONE });
}

setTimeout(() => assert.fail("an event did not arrive"), 180_000).unref();
for (const scenario of [draw, openTable, challenge]) {
  const clients = await guests(scenario.length);
  await scenario(...clients);
  for (const client of clients) client.close();
}
