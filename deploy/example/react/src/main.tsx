// The board on Teahouse. /?name=Ann plays, and /?watch=MATCH spectates.
import { Client } from "boardgame.io/react";
import { StrictMode, useEffect, useState, type ReactElement } from "react";
import { createRoot } from "react-dom/client";
import { connect } from "teahouse-client";
import { onMatch, Teahouse, type Match } from "teahouse-client/transport";
import { Board } from "./Board";
import { Duel } from "./game.js";
import { Lobby } from "./Lobby";

const query = new URLSearchParams(location.search);
const watched = query.get("watch");
const client = await connect(location.origin, { name: query.get("name") ?? "" });

const Game = Client({ game: Duel, board: Board, multiplayer: Teahouse(client), debug: false });

function App(): ReactElement {
  const [match, setMatch] = useState<Match>();
  useEffect(() => onMatch(client, setMatch), []);
  return (
    <>
      {match && <Game {...match} />}
      {match && <p><a href={`?watch=${match.matchID}`}>Link for spectators</a></p>}
      <Lobby client={client} />
    </>
  );
}

createRoot(document.getElementById("app")!).render(<StrictMode>{watched ? <Game matchID={watched} /> : <App />}</StrictMode>);
