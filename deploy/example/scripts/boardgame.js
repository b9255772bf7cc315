import "teahouse-client/resolve"; // lets Node.js find imports such as "boardgame.io/core" in what is imported later
import { serveBoardgame } from "teahouse-client/boardgame.io";

const { Quiz } = await import("./quiz-game.js");
serveBoardgame(Quiz, { options: { questions: { default: 3, min: 1, max: 20 } } });
