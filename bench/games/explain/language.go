package explain

import (
	"teahouse/bench/games/handname"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
)

// words are the phrases of a language.
type words struct {
	wins, loses, holdsVoid, threeSuits    string
	reading, title, total, capped         string
	fedPrice, drawnPrice, drawnPriceBonus string
	ready, shanten, useful, tiles         string
	third, dead                           string // reasons why a hand that lacks only one tile cannot win
	waits, waitFan, discards              string
	fan                                   func(mahjong.FanID) string
	name                                  func(*mahjong.Score) string
	tile                                  func(mahjong.Kind) string
}

func wordsOf(l game.Language) *words {
	if l == game.Chinese {
		return &words{
			wins: "胡牌。", loses: "没有胡牌。", holdsVoid: "手里还有定缺的花色。", threeSuits: "三门花色齐全，没有缺一门。",
			reading: "牌型", title: "名称", total: "合计番数", capped: "封顶：%d 番",
			fedPrice: "点炮者付 %d 分。", drawnPrice: "每家付 %d 分。", drawnPriceBonus: "每家付 %d 分，含自摸加底 %d 分。",
			third: "打完第三门的牌才听牌", dead: "无牌可听：能胡的牌四张都在自己手里，不算有叫",
			ready: "听牌", shanten: "向听数 %d", useful: "进张", tiles: "%s（共 %d 张）",
			waits: "听牌", waitFan: "%s：%s，%d 番，点炮 %d 分", discards: "建议打出",
			fan:  func(id mahjong.FanID) string { _, name := handname.Fan(id); return name },
			name: func(s *mahjong.Score) string { _, name := s.Title(); return name },
			tile: func(k mahjong.Kind) string { return k.String() + " " + chineseTile(k) },
		}
	}
	return &words{
		wins: "The hand wins.", loses: "The hand does not win.", holdsVoid: "It holds tiles of its void suit.",
		threeSuits: "It has tiles of all three suits.",
		reading:    "sets", title: "hand", total: "total fan", capped: "capped at: %d fan",
		fedPrice: "The discarder pays %d.", drawnPrice: "Each opponent pays %d.",
		drawnPriceBonus: "Each opponent pays %d, including a self-draw bonus of %d.",
		third:           "ready once the third suit is discarded",
		dead:            "not ready: the hand holds all four copies of every winning tile",
		ready:           "ready to win", shanten: "%d away from ready", useful: "useful", tiles: "%s (%d tiles)",
		waits: "Waiting for", waitFan: "%s: %s, %d fan, scores %d on a discard", discards: "Best discards",
		fan: func(id mahjong.FanID) string {
			english, chinese := handname.Fan(id)
			return english + " " + chinese
		},
		name: func(s *mahjong.Score) string {
			id, chinese := s.Title()
			english, _ := handname.Title(id)
			return english + " " + chinese
		},
		tile: func(k mahjong.Kind) string { return k.String() },
	}
}

func chineseTile(k mahjong.Kind) string {
	return string([]rune("一二三四五六七八九")[k.Rank()-1]) + string([]rune("万筒条")[k.Suit()])
}
