package screen

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"teahouse/bench/games/handname"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// words formats text in one language. Each text is written next to its translation where it is used. Neither may contain a
// character of ambiguous width (such as an ellipsis), which terminals set up for Chinese draw two cells wide.
type words struct{ game.Language }

// say picks the text for the current language and formats it with args.
func (w words) say(english, chinese string, args ...any) string {
	text := game.Text{English: english, Chinese: chinese}.In(w.Language)
	if len(args) == 0 {
		return text
	}
	return fmt.Sprintf(text, args...)
}

func (w words) list(parts []string) string { return strings.Join(parts, w.say(", ", "、")) }

// suit returns the suffix that follows a rank. In English it is the usual m, p or s.
func (w words) suit(s uint32) string {
	switch s {
	case 0:
		return w.say("m", "万")
	case 1:
		return w.say("p", "筒")
	}
	return w.say("s", "条")
}

func (w words) suitName(s uint32) string {
	if w.Language == game.Chinese {
		return w.suit(s)
	}
	return []string{"m Characters", "p Dots", "s Bamboo"}[min(s, 2)]
}

func (w words) tile(kind uint32) string { return fmt.Sprintf("%d%s", kind%9+1, w.suit(kind/9)) }

func (w words) tiles(kinds []uint32) string {
	all := make([]string, len(kinds))
	for i, k := range kinds {
		all[i] = w.tile(k)
	}
	return strings.Join(all, " ")
}

// group writes tiles close together: 123m 55p.
func (w words) group(kinds []uint32) string {
	var b strings.Builder
	for i, k := range kinds {
		if i > 0 && kinds[i-1]/9 != k/9 {
			b.WriteByte(' ')
		}
		fmt.Fprint(&b, k%9+1)
		if i+1 == len(kinds) || kinds[i+1]/9 != k/9 {
			b.WriteString(w.suit(k / 9))
		}
	}
	return b.String()
}

// meld formats a meld: 555m, 5555m, or (5555m) for a concealed kong.
func (w words) meld(m *mahjongpb.Meld) string {
	switch {
	case m.Kind == nil:
		return w.say("(????)", "(暗杠)")
	case m.Type == mahjongpb.Meld_PENG:
		return strings.Repeat(fmt.Sprint(*m.Kind%9+1), 3) + w.suit(*m.Kind/9)
	}
	four := strings.Repeat(fmt.Sprint(*m.Kind%9+1), 4) + w.suit(*m.Kind/9)
	if m.Type == mahjongpb.Meld_AN_GANG {
		return "(" + four + ")"
	}
	return four
}

func points(n int64) string { return fmt.Sprintf("%+d", n) }

func (w words) span(d time.Duration) string {
	if d >= 2*time.Minute {
		return w.say("%d min", "%d 分钟", int(d.Round(time.Minute).Minutes()))
	}
	return w.say("%d s", "%d 秒", int((d + time.Second - 1).Seconds()))
}

// title names a winning hand by Win.title. For an unknown id, it lists the scoring elements.
func (w words) title(id string, fans []*mahjongpb.FanItem) string {
	english, chinese := handname.Title(id)
	if english == "" {
		var all []string
		for _, f := range fans {
			all = append(all, w.fan(f.Id))
		}
		return w.list(all)
	}
	return w.say(english, chinese)
}

func (w words) fan(id mahjongpb.Fan) string {
	return cmp.Or(w.say(handname.Fan(mahjong.FanID(id))), id.String())
}

// sum formats a hand's fan as a sum of its scoring elements.
func (w words) sum(fans []*mahjongpb.FanItem, total int32) string {
	var all []string
	for _, f := range fans {
		if f.Fan > 0 {
			all = append(all, fmt.Sprintf("%s %d", w.fan(f.Id), f.Fan))
		}
	}
	if len(all) == 0 {
		return w.say("%d fan", "%d 番", total)
	}
	return strings.Join(all, " + ") + " = " + w.say("%d fan", "%d 番", total)
}

// code says why something was refused, or why the session has ended.
func (w words) code(c wirepb.Code) string {
	switch c {
	case wirepb.Code_PROMPT_GONE:
		return w.say("Too late: play has moved on.", "操作已失效。")
	case wirepb.Code_MUST_DISCARD_VOID:
		return w.say("Discard your void suit first.", "请先打出缺门的牌。")
	case wirepb.Code_NOT_OFFERED:
		return w.say("That move is not available.", "当前无法进行此操作。")
	case wirepb.Code_POINTS_LOW:
		return w.say("Not enough points for this table.", "积分不足，无法加入该桌。")
	case wirepb.Code_QUEUE_UNKNOWN, wirepb.Code_QUEUE_CLOSED, wirepb.Code_STAKE_UNKNOWN, wirepb.Code_HANDS_UNKNOWN:
		return w.say("This mode is no longer available.", "该玩法已关闭。")
	case wirepb.Code_QUEUE_FULL, wirepb.Code_SERVER_FULL, wirepb.Code_BUSY, wirepb.Code_TOO_OFTEN:
		return w.say("The server is busy. Please try again later.", "服务器繁忙，请稍后再试。")
	case wirepb.Code_WAS_AWAY:
		return w.say("You were offline, so matchmaking was canceled.", "你已离线，匹配已取消。")
	case wirepb.Code_NO_TICKET:
		return w.say("That round has ended.", "本场已结束。")
	case wirepb.Code_TABLE_GONE:
		return w.say("That table has closed.", "对局已结束。")
	case wirepb.Code_SUPERSEDED:
		return w.say("You are playing in another window.", "你已在另一个窗口登录。")
	case wirepb.Code_TOKEN_INVALID, wirepb.Code_TOKEN_EXPIRED, wirepb.Code_LOGGED_OUT:
		return w.say("Your session has expired. Please log in again.", "登录已失效，请重新登录。")
	case wirepb.Code_BAD_REQUEST:
		return w.say("That name is taken or not allowed.", "该昵称已被注册或不可用。")
	case wirepb.Code_VERSION_UNSUPPORTED:
		return w.say("This client is out of date. Please update it.", "客户端版本过旧，请更新。")
	case wirepb.Code_UNAVAILABLE, wirepb.Code_TABLE_UNAVAILABLE:
		return w.say("The server is not responding. Please try again later.", "服务器无响应，请稍后再试。")
	}
	return w.say("Something went wrong (%v).", "操作失败（%v）。", c)
}
