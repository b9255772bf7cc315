// Plays one round of the quiz with random answers: node play.mjs [URL]
import { connect } from "teahouse-client";

const client = await connect(process.argv[2] ?? "http://127.0.0.1:7700", { name: "Robin" });
client.on("prompt", (prompt) => prompt?.moves && client.move(prompt.moves[Math.floor(Math.random() * prompt.moves.length)]));
client.on("end", async ({ standings }) => {
  for (const { place, name, score } of standings) console.log(`${place}. ${name}: ${score}`);
  await client.leave();
  client.close();
});
await client.join("quiz");
