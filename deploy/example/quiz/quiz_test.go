package quiz

import (
	"testing"

	"teahouse/pkg/game/typed/typedtest"
)

func TestQuiz(t *testing.T) { typedtest.Run(t, New()) }
