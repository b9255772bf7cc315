// Package revocation makes revoked logins stay revoked at any volume and after a restore.
//
// The database holds all revocations, and memory the newest. A Keeper on the coordinator's leader saves them, and the coordinator
// forgets only saved ones. A Gate on every node checks the token of each request. A token says up to which revocation it has been
// checked (token.Claims.Checked), so the Gate reads the database only if memory has forgotten a later one.
//
// node/host wires it.
package revocation
