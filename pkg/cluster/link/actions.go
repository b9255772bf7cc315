package link

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// MaxAuditNote bounds linkpb.Audit.Done, in bytes.
const MaxAuditNote = 200

// described adapts a function that writes a request as the operator's command. It returns "" for a request that changes nothing.
func described[T any, P interface {
	*T
	proto.Message
}](describe func(P) string) func([]byte) string {
	return func(payload []byte) string {
		if m := P(new(T)); proto.Unmarshal(payload, m) == nil {
			return describe(m)
		}
		return "" // the handler rejects it
	}
}

func levelAction(m *linkpb.Level) string {
	return option(m.Raise != 0 && !m.DryRun, fmt.Sprint("level raise, to ", m.Raise)+option(len(m.Without) > 0, " --without "+strings.Join(m.Without, ",")))
}

func queuesAction(m *linkpb.Queues) string {
	return option(len(m.File) > 0 && !m.DryRun, fmt.Sprintf("queues set, a file of %d bytes", len(m.File)))
}

// settingsAction omits the values, which may be secret.
func settingsAction(m *linkpb.Settings) string {
	var changes []string
	for _, s := range m.Change {
		changes = append(changes, fmt.Sprintf("%s %.40q", cmp.Or(option(len(s.Values) > 0, "set"), "reset"), s.Name))
	}
	return option(len(changes) > 0 && !m.DryRun, fmt.Sprintf("settings %.900s", strings.Join(changes, ", ")))
}

func banAction(m *linkpb.Ban) string {
	return fmt.Sprint(strings.ToLower(m.What.String()), " ", m.Player) + option(m.LastsMs > 0, fmt.Sprint(" --for ", time.Duration(m.LastsMs)*time.Millisecond))
}

func announceAction(m *linkpb.Announcement) string {
	return fmt.Sprintf("announce %q", cmp.Or(m.En, m.Zh))
}

func maintainAction(m *linkpb.Maintain) string {
	return option(m.End, "maintenance off") + option(!m.End && m.InS != nil, fmt.Sprintf("maintenance on, in %d s", m.GetInS()))
}

func matchClocksAction(m *linkpb.SetMatchClocks) string {
	change := option(m.GetPaused(), " pause") + option(m.Paused != nil && !*m.Paused, " resume") +
		option(m.AddMs != 0, fmt.Sprint(" add-time ", time.Duration(m.AddMs)*time.Millisecond))
	return option(change != "", "matches"+change)
}

func withdrawChallengesAction(m *linkpb.ChallengeFilter) string {
	return "challenges withdraw" + option(m.Id != 0, fmt.Sprint(" ", m.Id)) + option(m.Challenger != 0, fmt.Sprint(" --from ", m.Challenger)) +
		option(m.Network != 0, fmt.Sprint(" --network ", m.Network))
}

func placeAction(m *linkpb.Place) string {
	return fmt.Sprintf("place %d, in %.64q", m.Players, m.Queue)
}

func removePlayerAction(m *linkpb.RemovePlayer) string {
	return fmt.Sprintf("remove %.64q from table %d", m.Player, m.Table)
}

// writeInventoryAction omits the inventory, which is hidden state.
func writeInventoryAction(m *linkpb.Inventory) string {
	return fmt.Sprintf("write the inventory of %.64q in %.64q, replacing version %.40q", m.Player, m.Game, m.Version)
}

func openAction(m *linkpb.OpenTable) string {
	if m.Table != 0 {
		return fmt.Sprintf("seat %.64q at table %d, key %.64q", m.Players[:min(len(m.Players), 1)], m.Table, m.Key)
	}
	return fmt.Sprintf("create a table of %.64q for %.64q, key %.64q", m.Game, m.Players[:min(len(m.Players), 16)], m.Key)
}

func cancelTableAction(m *linkpb.OwnTable) string {
	return fmt.Sprintf("cancel table %d %.200q", m.Table, m.Reason)
}

func redeliverAction(m *linkpb.Redeliver) string {
	return "webhooks redeliver" + option(m.Id != "", fmt.Sprintf(" --event %.64q", m.Id)) + option(m.Table != 0, fmt.Sprint(" --table ", m.Table)) +
		option(m.State != "", fmt.Sprintf(" --state %.16q", m.State)) +
		option(m.SinceUnixMs != 0, ", since "+time.UnixMilli(m.SinceUnixMs).UTC().Format(time.RFC3339))
}

func verboseAction(m *linkpb.Verbose) string {
	return option(m.Level != "", fmt.Sprintf("log-level %.8s --for %v", m.Level, time.Duration(m.LastsMs)*time.Millisecond))
}

func auditAction(m *linkpb.Audit) string { return option(len(m.Done) <= MaxAuditNote, m.Done) }

func distrustAction(m *linkpb.Distrust) string {
	return "revoke, the certificate " + m.Certificate.GetSerial()
}

func joinTokensAction(m *linkpb.JoinTokens) string {
	lasts := time.Duration(m.LastsMs) * time.Millisecond
	return option(m.Create != "", fmt.Sprintf("tokens create %.16s", m.Create)+option(lasts != 0, fmt.Sprint(" --for ", lasts))) +
		option(m.Expire != "", fmt.Sprintf("tokens expire %.16s", m.Expire)+option(lasts != 0, fmt.Sprint(" --in ", lasts))) +
		option(m.Revoke != "", fmt.Sprintf("tokens revoke %.16s", m.Revoke))
}

func drainGatewayAction(m *linkpb.DrainGateway) string {
	return option(!m.DryRun, fmt.Sprintf("gateway %sdrain %.64s%s", option(m.Undo, "un"), m.Gateway, option(m.Force, " --force")))
}

func rebalanceGatewaysAction(m *linkpb.RebalanceGateways) string {
	return option(!m.DryRun, "gateway rebalance")
}

func nodesAction(m *linkpb.Nodes) string { return option(!m.DryRun, NodesChange(m)) }

// NodesChange describes the requested change to the nodes as the operator's command, or returns "" if there is none.
func NodesChange(m *linkpb.Nodes) string {
	switch {
	case m.Successor != "":
		return fmt.Sprintf("replace %s %s", m.Drain, m.Successor)
	case m.Lost != 0:
		return fmt.Sprint("lost ", m.Lost)
	case m.Transfer != 0:
		return fmt.Sprintf("transfer %d %s", m.Transfer, m.Leader)
	case m.Drain != "":
		return "drain " + m.Drain + option(m.Shrink, " --shrink") + option(m.Dead, " --dead") + option(m.Force, " --force")
	case m.Undrain != "":
		return "undrain " + m.Undrain
	case m.Weigh != "":
		return fmt.Sprintf("weigh %s %d", m.Weigh, m.Weight)
	case m.Hold != nil:
		return "hold " + option(*m.Hold, "on") + option(!*m.Hold, "off")
	case m.Move != nil:
		return "move " + option(m.Move.Shard == 0, "coordinator") + option(m.Move.Shard != 0, fmt.Sprint(m.Move.Shard)) + " " + m.Move.From + " " + m.Move.To
	case m.Voters != nil:
		return "voters " + option(*m.Voters == 0, "auto") + option(*m.Voters != 0, fmt.Sprint(*m.Voters))
	case m.Zone != nil:
		return fmt.Sprintf("zone %s %s", m.Zone.Node, cmp.Or(m.Zone.Name, "none"))
	case m.Retire != 0:
		return fmt.Sprint("retire ", m.Retire)
	case m.Manual != nil:
		return "admission " + option(*m.Manual, "manual") + option(!*m.Manual, "open")
	case m.Admit != "":
		return "admit " + m.Admit
	}
	return ""
}

func option(holds bool, text string) string {
	if holds {
		return text
	}
	return ""
}

func resolveAction(m *linkpb.ResolveReport) string {
	return option(m.Reopen, "reports reopen") + option(!m.Reopen, "reports resolve") + fmt.Sprintf(" %.80q", m.Id)
}

func endTableAction(m *linkpb.EndTable) string {
	return fmt.Sprintf("end-table %v %.200q", game.TableID(m.Table), m.Reason)
}

func removeMessagesAction(m *linkpb.RemoveMessages) string {
	if m.Player != 0 {
		return fmt.Sprint("remove-messages ", m.Player)
	}
	return fmt.Sprint("messages remove ", m.Number)
}

func removeNameAction(m *linkpb.RemoveName) string { return fmt.Sprint("remove-name ", m.Player) }

func deleteAccountAction(m *linkpb.DeleteAccount) string {
	return fmt.Sprint("delete-account ", m.Player)
}

func removeAnnouncementAction(m *linkpb.RemoveAnnouncement) string {
	return fmt.Sprint("announcements remove ", m.Id)
}

func publicChatAction(m *linkpb.PublicChat) string {
	return option(m.Allow != "", fmt.Sprintf("public-chat %.16q", m.Allow)+option(m.Hands != 0, fmt.Sprint(" --hands ", m.Hands)))
}

func removeClipAction(m *linkpb.RemoveClip) string { return fmt.Sprintf("clips remove %.80q", m.Id) }
