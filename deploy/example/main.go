// Command dice is a cluster's programs with four more games: a quiz, liar's dice, four in a row and poker. Build it, and start a cluster of it:
//
//	go build -o /tmp/dice . && go run teahouse/deploy/local --binary /tmp/dice --queues queues.json
//	go run ./play
//
// On machines of your own it is the node: dice --certs …, as teahouse-node.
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
