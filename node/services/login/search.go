package login

// SearchKey converts the start of a name to the start of its stored key, so that a search ignores case and look-alike letters.
func SearchKey(prefix string) string { return keyOf(normalize(prefix)) }
