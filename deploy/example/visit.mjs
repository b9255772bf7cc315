// Makes one visit to a player's correspondence matches, as a new guest or as the player whose token is in TOKEN.
// It moves only in games that list their moves as JSON, which gomoku and mahjong do not.
import { connect } from "teahouse-client";

const client = await connect("http://127.0.0.1:7700", { token: process.env.TOKEN });
console.log(`Next time, set TOKEN=${client.token}`);

const { matches, tickets } = await client.matches();
for (const match of matches) {
  if (match.state === "finished") {
    console.log(match.seats);
    await client.dismissMatch(match.id);
  } else if (match.state === "open" && match.yourTurn) {
    const { question } = await client.openMatch(match.id);
    if (question?.moves?.length) await client.move(question.moves[0]);
  }
}
if (matches.length + tickets.length === 0) await client.joinMatch("daily-quiz");
client.close();
