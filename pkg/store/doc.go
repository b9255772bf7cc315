// Package store defines what Teahouse keeps outside its Raft logs, such as accounts, settled hands and chat, and the interfaces
// through which services read and write it. The packages below it implement those interfaces.
package store
