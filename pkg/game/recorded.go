package game

// The ids of hands that players have uploaded. Such hands belong to no shard, and no table has such an id.
const (
	// firstUploaded is above the ids of all daily hands; see DailyOf.
	firstUploaded TableID = 1 << (tableBits - 1)
	LastUploaded  TableID = 1<<tableBits - 1
)

// UploadedTable maps any number to the id of an uploaded hand.
func UploadedTable(n uint64) TableID { return firstUploaded | TableID(n)%firstUploaded }

// Recorded is a hand as it was played: its setup, and every call to its Hand since the deal.
type Recorded struct {
	Setup Setup
	Stake uint32 // the multiplier of the scores
	Calls []Call
}

// Call is one successful call of a Hand's method.
type Call struct {
	What CallKind
	Seat int    // unused for Released
	Move []byte // set for Moved
	AtMs uint64 // on a monotonic clock; 0 = unknown
}

// CallKind identifies a method of Hand.
type CallKind int

const (
	Moved CallKind = 1 + iota
	TimedOut
	Automatic
	Released
)

// Reader is implemented by games that can import the records of other programs.
type Reader interface {
	// Read parses an untrusted record. The error says what is wrong, and where.
	Read(record []byte) (Recorded, error)
}

// ClipsPath is the URL path under which gateways and nodes serve the video clips of hands.
const ClipsPath = "/clips/"
