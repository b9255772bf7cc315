package size

import (
	"fmt"
	"time"
)

// Explain puts a reason into words for the operator.
func Explain(reason Reason, d Demand, shrinkAfter time.Duration) string {
	need := fmt.Sprintf("the players need %.1f nodes", d.Seated+d.Waiting)
	if d.Waiting >= 0.05 {
		need += fmt.Sprintf(", %.1f of them for those who wait", d.Waiting)
	}
	switch reason {
	case Measuring:
		return "the load is being measured"
	case AtMinimum:
		return "the minimum; " + need
	case Recent:
		return fmt.Sprintf("%s; it falls once they have needed clearly fewer for %v", need, shrinkAfter)
	case Surplus:
		return need + "; it falls further once no more nodes run than are wanted"
	case Replicating:
		return need + "; it falls once every wanted node runs and all replicas and objects are in place"
	case Falling:
		return need + "; it falls by one at a time"
	}
	return fmt.Sprintf("%s, and one is spare; the scarcest resource is %s", need, d.Resource)
}
