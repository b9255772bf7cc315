package screen

import (
	"fmt"
	"strings"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// words speaks a language. A text stands with its translation where it is used. Neither has a character of ambiguous width
// (such as an ellipsis), which terminals set for Chinese draw two cells wide.
type words struct{ game.Language }

// say chooses one of two texts, and fills in what args say.
func (w words) say(english, chinese string, args ...any) string {
	text := game.Text{English: english, Chinese: chinese}.In(w.Language)
	if len(args) == 0 {
		return text
	}
	return fmt.Sprintf(text, args...)
}

func (w words) list(parts []string) string { return strings.Join(parts, w.say(", ", "、")) }

// suit is a suit as it stands behind a rank: m, p and s are what players write on a keyboard.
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

// meld writes what lies open: 555m, 5555m, or (5555m) for a concealed gang.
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

// title is the name of a winning hand, by Win.title: its parts say it in English, and the rules know the Chinese.
func (w words) title(id string, fans []*mahjongpb.FanItem) string {
	english, chinese := titleOf(id)
	if english == "" {
		var all []string
		for _, f := range fans {
			all = append(all, w.fan(f.Id))
		}
		return w.list(all)
	}
	return w.say(english, chinese)
}

func titleOf(id string) (english, chinese string) {
	flush := ""
	if rest, ok := strings.CutPrefix(id, "qing"); ok && id != "qingyise" && id != "qingdui" && id != "qingyaojiu" {
		id, flush = rest, "qing"
	}
	switch id {
	case "pinghu":
		english, chinese = "basic hand", "平胡"
	case "duiduihu":
		english, chinese = "all pungs", "对对胡"
	case "qidui":
		english, chinese = "seven pairs", "七对"
	case "longqidui":
		english, chinese = "dragon pairs", "龙七对"
	case "shuanglongqidui":
		english, chinese = "double dragon pairs", "双龙七对"
	case "sanlongqidui":
		english, chinese = "triple dragon pairs", "三龙七对"
	case "jiangqidui":
		english, chinese = "2-5-8 pairs", "将七对"
	case "jiangshuanglongqidui":
		english, chinese = "2-5-8 double dragon pairs", "将双龙七对"
	case "jiangsanlongqidui":
		english, chinese = "2-5-8 triple dragon pairs", "将三龙七对"
	case "shibaluohan":
		english, chinese = "four kongs", "十八罗汉"
	case "jingoudiao":
		english, chinese = "golden hook", "金钩钓"
	case "jiangjingoudiao":
		english, chinese = "2-5-8 golden hook", "将金钩钓"
	case "jiangdui":
		english, chinese = "2-5-8 pungs", "将对"
	case "daiyaojiu":
		english, chinese = "1 or 9 in every set", "带幺九"
	case "qingyaojiu":
		english, chinese = "flush, 1 or 9 in every set", "清幺九"
	case "qingdui":
		english, chinese = "flush, all pungs", "清对"
	case "qingyise":
		english, chinese = "full flush", "清一色"
	}
	if flush != "" && english != "" {
		return "flush, " + english, "清" + chinese
	}
	return english, chinese
}

func (w words) fan(id mahjongpb.Fan) string {
	switch mahjong.FanID(id) {
	case mahjong.PingHu:
		return w.say("basic", "平胡")
	case mahjong.DuiDuiHu:
		return w.say("all pungs", "对对胡")
	case mahjong.QiDui:
		return w.say("seven pairs", "七对")
	case mahjong.DaiYaoJiu:
		return w.say("1 or 9 in every set", "带幺九")
	case mahjong.JiangDui:
		return w.say("all 2-5-8", "将对")
	case mahjong.JinGouDiao:
		return w.say("golden hook", "金钩钓")
	case mahjong.QingYiSe:
		return w.say("flush", "清一色")
	case mahjong.Gen:
		return w.say("four of a kind", "根")
	case mahjong.MenQing:
		return w.say("concealed hand", "门清")
	case mahjong.ZhongZhang:
		return w.say("all simples", "中张")
	case mahjong.ZimoFan:
		return w.say("self-draw", "自摸")
	case mahjong.GangShangHua:
		return w.say("win after a kong", "杠上花")
	case mahjong.GangShangPao:
		return w.say("discard after a kong", "杠上炮")
	case mahjong.QiangGangHu:
		return w.say("robbing a kong", "抢杠胡")
	case mahjong.HaiDiLaoYue:
		return w.say("last tile drawn", "海底捞月")
	case mahjong.HaiDiPao:
		return w.say("last discard", "海底炮")
	case mahjong.TianHu:
		return w.say("heavenly hand", "天胡")
	case mahjong.DiHu:
		return w.say("earthly hand", "地胡")
	}
	return id.String()
}

// sum writes what a hand is worth as the sum that it is.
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
		return w.say("Not enough points for this stake.", "积分不足，无法选择此底分。")
	case wirepb.Code_QUEUE_UNKNOWN, wirepb.Code_QUEUE_CLOSED, wirepb.Code_STAKE_UNKNOWN, wirepb.Code_HANDS_UNKNOWN:
		return w.say("This mode is no longer available.", "该玩法已关闭。")
	case wirepb.Code_QUEUE_FULL, wirepb.Code_SERVER_FULL, wirepb.Code_BUSY, wirepb.Code_TOO_OFTEN:
		return w.say("The server is busy. Please try again later.", "服务器繁忙，请稍后再试。")
	case wirepb.Code_WAS_AWAY:
		return w.say("You were offline, so matchmaking was canceled.", "你已离线，匹配已取消。")
	case wirepb.Code_NO_TICKET:
		return w.say("That round has ended.", "本场已结束。")
	case wirepb.Code_TABLE_GONE:
		return w.say("That table has closed.", "牌局已结束。")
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
