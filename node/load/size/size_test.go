package size

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

// cluster calls a planner once a second.
type cluster struct {
	Facts
	planner Planner
	now     time.Time
	state   State
	reason  Reason
	obeys   bool  // an autoscaler follows the count at once
	dead    int   // members that do not run
	broken  int   // the autoscaler's machines that cannot start
	counts  []int // every count so far, without repetitions
}

func newCluster(running int) *cluster {
	c := &cluster{Facts: Facts{Known: true, Nodes: Nodes{Running: running, Replicated: true}}, now: time.Unix(0, 0), obeys: true}
	c.elect()
	return c
}

func (c *cluster) elect() { c.planner = Planner{ShrinkAfter: DefaultShrinkAfter} }

func (c *cluster) run(demand float64, d time.Duration) {
	c.Demand = demand
	for end := c.now.Add(d); c.now.Before(end); c.now = c.now.Add(time.Second) {
		c.Members = c.Running + c.dead
		c.state, c.reason = c.planner.Decide(c.now, c.state, c.Facts)
		c.counts = slices.Compact(append(c.counts, c.state.Count))
		if c.obeys {
			c.Running = c.state.Count - c.broken
		}
	}
}

func (c *cluster) want(t *testing.T, count int, reason Reason) {
	t.Helper()
	if c.state.Count != count || c.reason != reason {
		t.Fatalf("%d nodes (%s) after %v, want %d (%s)", c.state.Count, c.reason, c.counts, count, reason)
	}
}

func TestRisesAtOnceToTheDemandAndASpare(t *testing.T) {
	for _, one := range []struct {
		demand float64
		count  int
		reason Reason
	}{
		{0, 3, AtMinimum}, {1, 3, AtMinimum}, {1.1, 3, Needed}, {2, 3, Needed}, {2.01, 4, Needed}, {5.6, 7, Needed}, {80, 81, Needed},
		{math.Inf(1), maxDemand + 1, Needed}, {math.NaN(), 3, Measuring}, {-1, 3, Measuring},
	} {
		c := newCluster(1)
		c.run(one.demand, time.Second)
		c.want(t, one.count, one.reason)
	}
}

func TestFallsOneAtATimeAfterShrinkAfter(t *testing.T) {
	c := newCluster(3)
	c.run(5.6, time.Second)
	c.run(0.9, DefaultShrinkAfter-time.Second)
	c.want(t, 7, Recent)
	c.run(0.9, stepPause)
	c.want(t, 6, Falling)
	c.run(0.9, 4*stepPause)
	c.want(t, 3, AtMinimum)
	if want := []int{7, 6, 5, 4, 3}; !slices.Equal(c.counts, want) {
		t.Errorf("counts %v, want %v", c.counts, want)
	}
}

func TestAPeakHoldsOnlyTheNodesThatItNeeded(t *testing.T) {
	c := newCluster(3)
	c.run(9.5, time.Second)
	c.run(1, DefaultShrinkAfter/2)
	c.run(5.5, time.Second)
	c.run(1, DefaultShrinkAfter-time.Second)
	c.want(t, 7, Recent)
}

func TestAStepWaitsForTheAutoscalerAndForReplication(t *testing.T) {
	c := newCluster(7)
	c.obeys = false
	c.run(0, DefaultShrinkAfter)
	c.want(t, 7, Recent)
	c.run(0, time.Hour)
	c.want(t, 6, Surplus)
	c.Running, c.Replicated = 6, false
	c.run(0, time.Hour)
	c.want(t, 6, Replicating)
	c.Replicated = true
	c.run(0, time.Second)
	c.want(t, 5, Surplus)
	c.Replicated = false
	c.run(6.5, time.Second)
	c.want(t, 8, Needed)
}

func TestFallsWithoutAnAutoscaler(t *testing.T) {
	c := newCluster(3)
	c.obeys = false
	c.run(8, time.Minute)
	c.run(1.5, time.Hour)
	c.want(t, 3, Needed)
}

func TestAWaveringDemandChangesTheCountOnce(t *testing.T) {
	for _, boundary := range []float64{2, 5, 40} {
		c, dice := newCluster(3), rand.New(rand.NewPCG(1, 2))
		c.run(boundary, time.Second)
		for range 100 {
			c.run(boundary*(0.96+0.06*dice.Float64()), 2*DefaultShrinkAfter)
		}
		if want := []int{int(boundary) + 1, int(boundary) + 2}; !slices.Equal(c.counts, want) {
			t.Errorf("around %v: counts %v, want %v", boundary, c.counts, want)
		}
	}
}

func TestNewNodesDoNotRaiseTheCount(t *testing.T) {
	c := newCluster(3)
	c.obeys = false
	c.run(5.6, time.Hour) // they do not start
	c.want(t, 7, Needed)
	c.Running, c.CatchingUp = 7, true
	c.run(6.9, time.Minute)
	c.want(t, 7, Needed)
	c.run(7.1, time.Second) // a crowd does not wait for them
	c.want(t, 9, Needed)
	c.CatchingUp = false
	c.run(8.1, time.Second)
	c.want(t, 10, Needed)
}

func TestANewLeaderContinues(t *testing.T) {
	c := newCluster(3)
	c.run(8.5, time.Second)
	c.run(3.5, DefaultShrinkAfter+time.Second)
	c.want(t, 9, Falling)
	c.elect()
	c.Known = false
	c.run(0, time.Hour)
	c.want(t, 9, Measuring)
	c.Known = true
	c.run(0, DefaultShrinkAfter-time.Second)
	c.want(t, 5, Recent)
	c.elect()
	c.run(0, DefaultShrinkAfter)
	c.want(t, 5, Recent)
	c.run(0, 2*stepPause)
	c.want(t, 3, AtMinimum)
}

// In a StatefulSet a dead node keeps its place, also after the cluster has evicted it.
func TestDoesNotFallIntoThePlaceOfADeadNode(t *testing.T) {
	c := newCluster(5)
	c.run(3.5, time.Minute)
	c.Running, c.dead, c.broken = 4, 1, 1
	c.run(0, time.Hour)
	c.want(t, 4, Replicating)

	c.dead = 0
	c.run(0, time.Hour)
	c.elect()
	c.run(0, time.Hour)
	c.want(t, 4, Replicating)
	if c.state.Lost != 1 {
		t.Errorf("%d nodes are lost, want 1", c.state.Lost)
	}

	c.broken = 0
	c.run(0, DefaultShrinkAfter+2*time.Second)
	c.want(t, 3, AtMinimum)
	if c.state.Lost != 0 {
		t.Errorf("%d nodes are lost after its return", c.state.Lost)
	}
}

func TestFallsOnceADeadNodeIsReplaced(t *testing.T) {
	c := newCluster(4)
	c.dead = 1
	c.run(0, 2*DefaultShrinkAfter)
	c.dead = 0
	c.run(0, time.Second)
	c.want(t, 3, AtMinimum)
	if c.state.Lost != 0 {
		t.Errorf("%d nodes are lost", c.state.Lost)
	}
}

func TestRisesForDeadNodesThatAreNotReplaced(t *testing.T) {
	c := newCluster(6)
	c.obeys = false
	c.run(4.5, time.Minute)
	c.Running, c.dead = 4, 2
	c.run(4.5, replacedWithin-time.Second)
	c.want(t, 6, Needed)
	c.run(4.5, time.Hour)
	c.want(t, 8, Replicating)
}

func TestNodesThatNeverStartedAreNotLost(t *testing.T) {
	c := newCluster(4)
	c.obeys = false
	c.run(8, time.Minute)
	c.Running = 3
	c.run(8, time.Minute)
	c.Running = 5
	c.run(8, time.Minute)
	if c.state.Lost != 1 {
		t.Errorf("%d nodes are lost, want 1", c.state.Lost)
	}
}

func TestExplanations(t *testing.T) {
	d := Demand{Seated: 2, Waiting: 1.5, Resource: "its CPU"}
	const need = "the players need 3.5 nodes, 1.5 of them for those who wait"
	for reason, want := range map[Reason]string{
		Measuring:   "the load is being measured",
		AtMinimum:   "the minimum; " + need,
		Needed:      need + ", and one is spare; the scarcest resource is its CPU",
		Recent:      need + "; it falls once they have needed clearly fewer for 1m0s",
		Surplus:     need + "; it falls further once no more nodes run than are wanted",
		Replicating: need + "; it falls once every wanted node runs and all replicas and objects are in place",
		Falling:     need + "; it falls by one at a time",
	} {
		if got := Explain(reason, d, time.Minute); got != want {
			t.Errorf("%s: %q", reason, got)
		}
	}
}
