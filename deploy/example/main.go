// Command dice is the cluster's programs with four more games: a quiz, liar's dice, four in a row and poker. To build it and
// start a local cluster:
//
//	go build -o /tmp/dice . && go run teahouse/deploy/local --binary /tmp/dice --queues queues.json
//	go run ./play
//
// In a deployment it replaces teahouse-node and takes the same flags: dice --certs …
package main

import (
	"teahouse/deploy/cluster"
	"teahouse/node/program"
	"teahouse/pkg/game"

	"example.com/dice/dice"
	"example.com/dice/four"
	"example.com/dice/poker"
	"example.com/dice/quiz"
)

func main() {
	games := []game.Game{quiz.New(), dice.New(), four.New(), poker.New()}
	cluster.Main(program.Command(games...), games...)
}
