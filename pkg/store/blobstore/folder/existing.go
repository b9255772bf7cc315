package folder

// Existing returns the store in dir, for Get and Head only. Unlike Open it changes nothing, and a missing directory is an empty store.
func Existing(dir string) *Store { return &Store{cfg: Config{Dir: dir}} }
