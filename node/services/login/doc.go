// Package login logs players in by name and password, and manages their accounts: auth.register, auth.login, auth.recover,
// account.settings and the other methods of service Settings.
//
//	s, err := login.New(login.Config{Accounts: store, Coordinator: ask, Pool: pool, Logger: log})
//	handler := s.Handlers()["auth.login"]
//
// It checks passwords and uses the database. Only the coordinator starts and ends sessions, and it never sees a password. Any node may
// handle any login. Hashing a password takes 19 MiB and about 40 ms of one CPU, so few are hashed at a time, and a call that would
// wait too long gets BUSY.
//
// Without the database, password logins fail, while sessions and resumes keep working. Wrong passwords are counted in Redis, or else
// by each node. Unknown addresses share one count per account. Each address from which the owner has logged in has its own, so that an
// attacker cannot lock the owner out.
//
// node/host wires the package.
package login
