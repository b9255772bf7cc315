package idp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"strings"
)

const maxUserInfo = 256 << 10 // bytes

// nameFromUserInfo returns the name to publish if the ID token lacks its claim. In the code flow, the standard puts profile claims
// in UserInfo only. A failure costs the name, not the login.
func (p *Provider) nameFromUserInfo(ctx context.Context, m *metadata, token claims, accessToken string) string {
	if p.cfg.NameClaim == "" || token.text(p.cfg.NameClaim) != "" {
		return ""
	}
	info, err := p.userInfo(ctx, m.UserInfoURL, accessToken)
	switch {
	case err != nil:
		p.warnOfName(fmt.Sprintf("the ID token lacks it, and UserInfo failed: %.200s", err))
	case info.text("sub") != token.text("sub"):
		p.warnOfName("the ID token lacks it, and UserInfo describes another subject")
	case info.text(p.cfg.NameClaim) == "":
		p.warnOfName("neither the ID token nor UserInfo has it")
	default:
		all := maps.Clone(token) // merge the ID token and UserInfo: either may have the email address that publicName looks for
		maps.Copy(all, info)
		return fmt.Sprintf("%.64s", all.publicName(p.cfg.NameClaim))
	}
	return ""
}

func (p *Provider) userInfo(ctx context.Context, address, accessToken string) (info claims, err error) {
	if !Secure(address) {
		return nil, errors.New("discovery names no userinfo_endpoint with https")
	}
	ctx, cancel := context.WithTimeout(ctx, fetchWithin)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Authorization", "Bearer "+accessToken)
	resp, err := p.cfg.Client.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("HTTP %d", resp.StatusCode)
	}
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxUserInfo))
	if err != nil {
		return nil, err
	}
	if strings.HasPrefix(resp.Header.Get("Content-Type"), "application/jwt") { // TLS has authenticated the sender
		info = claimsOf(strings.TrimSpace(string(body)))
	} else {
		err = json.Unmarshal(body, &info)
	}
	if err != nil || info == nil {
		return nil, errors.New("the response is neither a JSON object nor a signed JWT")
	}
	return info, nil
}
