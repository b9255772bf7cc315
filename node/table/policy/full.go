package policy

// ShardFull is the reason with which a shard refuses a correspondence match when its matches have reached their byte limit. The
// coordinator recognizes the text.
const ShardFull = "the shard's correspondence matches have reached --max-shard-match-bytes"
