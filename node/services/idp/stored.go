package idp

import (
	"strings"

	"teahouse/pkg/store"
)

// AliasIssuer is the issuer of every Alias. It is empty because nodes of earlier releases skip that one when they compare the stored
// issuers with their settings. A player has one login per issuer, and so one alias.
const AliasIssuer = ""

// Alias returns the external login that maps a Traits.ObjectID to an account. It is stored in addition to the login of the first subject.
func Alias(issuer, objectID string) store.ExternalLogin {
	return store.ExternalLogin{Issuer: AliasIssuer, Subject: issuer + "#" + objectID}
}

// ObjectID extracts the object id from the subject of an Alias. It returns "" if the alias belongs to another issuer.
func ObjectID(issuer, alias string) string {
	if id, ok := strings.CutPrefix(alias, issuer+"#"); ok {
		return id
	}
	return ""
}
