// Package handname names mahjong hands and their scoring elements in English and Chinese, as the web client does.
package handname

import (
	"strings"

	"teahouse/pkg/mahjong"
)

// Title names a hand by the id that mahjong.Score.Title returns. An unknown id has empty names.
func Title(id string) (english, chinese string) {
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

// Fan names a scoring element. An unknown one has empty names.
func Fan(id mahjong.FanID) (english, chinese string) {
	switch id {
	case mahjong.PingHu:
		return "basic", "平胡"
	case mahjong.DuiDuiHu:
		return "all pungs", "对对胡"
	case mahjong.QiDui:
		return "seven pairs", "七对"
	case mahjong.DaiYaoJiu:
		return "1 or 9 in every set", "带幺九"
	case mahjong.JiangDui:
		return "all 2-5-8", "将对"
	case mahjong.JinGouDiao:
		return "golden hook", "金钩钓"
	case mahjong.QingYiSe:
		return "flush", "清一色"
	case mahjong.Gen:
		return "four of a kind", "根"
	case mahjong.MenQing:
		return "concealed hand", "门清"
	case mahjong.ZhongZhang:
		return "all simples", "中张"
	case mahjong.ZimoFan:
		return "self-draw", "自摸"
	case mahjong.GangShangHua:
		return "win after a kong", "杠上花"
	case mahjong.GangShangPao:
		return "discard after a kong", "杠上炮"
	case mahjong.QiangGangHu:
		return "robbing a kong", "抢杠胡"
	case mahjong.HaiDiLaoYue:
		return "last tile drawn", "海底捞月"
	case mahjong.HaiDiPao:
		return "last discard", "海底炮"
	case mahjong.TianHu:
		return "heavenly hand", "天胡"
	case mahjong.DiHu:
		return "earthly hand", "地胡"
	}
	return "", ""
}
