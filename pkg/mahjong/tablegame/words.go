package tablegame

import (
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
)

type group struct {
	name    string
	label   game.Text
	options []words
}

// groups lists all options in display order, with their texts. RULES.md says what each does.
func groups() []group {
	fan := say("fan", "番")
	off := valueWords{value: 0, label: say("off", "不算")}
	return []group{
		{"game", say("Game", "玩法"), []words{
			{key: "mode", label: say("Game", "玩法"),
				help: say("In Blood Battle a winner leaves the hand. In Blood River a winner plays on with a locked hand.", "胡牌的人离场，还是锁牌接着打。"), values: []valueWords{
					{value: mahjong.ModeXuezhan, label: say("Blood Battle", "血战到底")},
					{value: mahjong.ModeXueliu, label: say("Blood River", "血流成河")},
				}},
			{key: "base", label: say("Base points", "底分"), help: say("Points for a win with 0 fan.", "零番的牌值多少分。")},
			{key: "cap", label: say("Cap", "封顶"), help: say("Maximum fan for one win.", "一次胡牌最多算多少番。"), unit: fan, values: []valueWords{
				{value: 0, label: say("no limit", "不封顶")},
			}},
		}},
		{"swap", say("Before play", "开局"), []words{
			{key: "swap", label: say("Swap three", "换三张"), help: say("Each player exchanges three tiles before play starts.", "开打前每家换出三张牌。")},
			{key: "swap_suits", label: say("Tiles to swap", "换牌花色"),
				help: say("Which tiles may be swapped.", "换出的三张可以是哪些牌。"), only: on("swap", true), values: []valueWords{
					{value: "same", label: say("three of one suit", "同一花色")},
					{value: "any", label: say("any three", "任意三张")},
				}},
			{key: "swap_dir", label: say("Swap direction", "换牌方向"),
				help: say("Which player receives your three tiles.", "三张牌换给谁。"), only: on("swap", true), values: []valueWords{
					{value: 0, label: say("random", "随机")},
					{value: 1, label: say("to the right", "下家")},
					{value: 2, label: say("across", "对家")},
					{value: 3, label: say("to the left", "上家")},
				}},
		}},
		{"fan", say("Scoring", "番型"), []words{
			{key: "zimo", label: say("Self-draw", "自摸"), help: say("The bonus that each player pays for a self-draw.", "自摸时每家多付多少。"), values: []valueWords{
				{value: "di", label: say("+1 base", "自摸加底")},
				{value: "fan", label: say("+1 fan", "自摸加番")},
				{value: "none", label: say("no bonus", "不加")},
			}},
			{key: "jiangdui", label: say("All 2, 5 and 8", "将对"),
				help: say("+2 fan for an all-pungs hand of only 2s, 5s and 8s.", "对对胡全是二、五、八，加两番。")},
			{key: "jiangqidui", label: say("Seven pairs of 2, 5 and 8", "将七对"), unit: fan, values: []valueWords{off},
				help: say("Extra fan, on top of seven pairs and any four of a kind.", "七对全是二、五、八，在七对和根之外另加几番。")},
			{key: "daiyaojiu", label: say("Terminal in every set", "带幺九"),
				help: say("Fan when every set and the pair contain a 1 or 9.", "每副牌和将都带一或九，算几番。"), unit: fan, values: []valueWords{off}},
			{key: "jingoudiao", label: say("Golden hook", "金钩钓"),
				help: say("+1 fan for four melds and a single tile in hand.", "四副碰杠、单钓一张，加一番。")},
			{key: "menqing", label: say("Concealed hand", "门清"), help: say("+1 fan for a hand with no melds other than concealed kongs.", "除暗杠外没有碰杠，加一番。")},
			{key: "menqing_zimo", label: say("Concealed hand by self-draw only", "门清限自摸"),
				help: say("A concealed hand scores only with a self-draw.", "门清只在自摸时算番。"), only: on("menqing", true)},
			{key: "zhongzhang", label: say("All simples", "中张"), help: say("+1 fan for a hand with no 1s or 9s.", "没有一和九，加一番。")},
			{key: "haidi", label: say("Last tile", "海底"),
				help: say("+1 fan for winning on the last tile or the last discard.", "摸到最后一张胡（海底捞月），或牌摸完后胡别人打出的牌（海底炮），加一番。")},
			{key: "tiandihu", label: say("Heavenly and earthly hands", "天胡、地胡"),
				help: say("Fan for winning with the dealer's starting hand, or on a first draw.", "庄家起手即胡，或闲家第一次摸牌即胡，算几番。"), unit: fan, values: []valueWords{off}},
		}},
		{"claims", say("Claims", "碰杠胡"), []words{
			{key: "multi_hu", label: say("Multiple winners", "一炮多响"),
				help: say("Several players can win on one discard. Otherwise only the first in turn order wins.", "一张牌几家都可以胡；否则只有顺序在前的一家胡。")},
			{key: "qianggang", label: say("Robbing a kong", "抢杠胡"), help: say("A player can win on a tile that is being added to a pung.", "别人补杠时，可以抢来胡。")},
			{key: "pass_lock", label: say("After passing a win", "过水不胡"),
				help: say("Which discards you can still win on until your next draw, pung or kong.", "放过胡牌后，在自己摸牌或碰、杠之前还能胡别人的什么牌。"), values: []valueWords{
					{value: "higher", label: say("only for more fan", "番数更大的")},
					{value: "all", label: say("nothing", "什么都不能胡")},
					{value: "same", label: say("any other tile", "同一种牌以外的")},
					{value: "off", label: say("anything", "不限")},
				}},
			{key: "void_calls", label: say("Melds while holding the void suit", "缺门未打完可碰杠"),
				help: say("A player who still holds void-suit tiles can pung and kong.", "手里还有定缺的牌时，也可以碰、杠。")},
			{key: "must_hu_last4", label: say("Forced wins at the end", "最后四张必胡"),
				help: say("With four or fewer tiles left, a player who can win must win.", "牌墙剩四张以内时，能胡必胡。")},
		}},
		{"gangs", say("Kongs", "杠与杠钱"), []words{
			{key: "late_bugang", label: say("Delayed added kong", "过手杠"),
				help: say("How an added kong scores if its tile was not just drawn.", "补杠用的不是刚摸到的牌时怎么算。"), values: []valueWords{
					{value: "nopay", label: say("scores nothing", "可杠，不收钱")},
					{value: "pay", label: say("scores as usual", "可杠，照收钱")},
					{value: "forbid", label: say("not allowed", "不许杠")},
				}},
			{key: "cagua", label: say("Everyone pays for a claimed kong", "擦挂"),
				help: say("The other players each pay half of what the discarder pays.", "直杠时其他家也付，为点杠者的一半。")},
			{key: "gang_ready", label: say("Kongs pay ready hands only", "听牌才收杠钱"),
				help: say("Kongs are paid at the end of the hand, to players who won or are ready.", "杠钱到局末才付，只付给已胡或已听牌的玩家。")},
			{key: "transfer", label: say("Kong transfer", "呼叫转移"),
				help: say("What happens to a kong's points if another player wins on the discard after it.", "杠后打出的牌被胡时，杠钱怎么办。"), values: []valueWords{
					{value: "transfer", label: say("go to the winner", "转给胡家")},
					{value: "refund", label: say("are refunded", "退还各家")},
					{value: "none", label: say("are kept", "不动")},
				}},
			{key: "transfer_all", label: say("Transfer all kongs", "转移全部杠钱"),
				help: say("The transfer covers all of that player's kongs, not only the last.", "转移或退还的是该家全部杠钱，而不只是最后一杠。"), only: on("transfer", "transfer", "refund")},
			{key: "diangang_hua", label: say("Win after a claimed kong", "点杠花"),
				help: say("Who pays for a win on the replacement tile of a claimed kong.", "直杠后摸到的牌胡了，谁付。"), values: []valueWords{
					{value: "zimo", label: say("everyone", "算自摸，各家付")},
					{value: "dianpao", label: say("the discarder", "点杠者一家付")},
				}},
		}},
		{"end", say("When the tiles run out", "流局"), []words{
			{key: "huazhu", label: say("Void-suit penalty", "查花猪"),
				help: say("Players who still hold their void suit pay the others.", "手里还有定缺牌的向其他家赔。")},
			{key: "dajiao", label: say("Not-ready penalty", "查大叫"), help: say("Players who are not ready pay those who are.", "未听牌的玩家赔给已听牌的玩家。")},
			{key: "tuishui", label: say("Kong refund", "退税"),
				help: say("Players who are not ready return their kong points.", "未听牌的玩家退还收到的杠钱。"), only: on("gang_ready", false)},
		}},
		{"money", say("Balances", "本钱"), []words{
			{key: "bankrupt", label: say("Out of points", "输光"),
				help: say("What happens to a player whose balance reaches zero.", "把本钱输完的人怎么办。"), values: []valueWords{
					{value: "none", label: say("scores go below zero", "可以输成负分")},
					{value: "clip", label: say("pays no more and plays on", "不再付，接着打"), needs: []string{"balances"}},
					{value: "leave", label: say("pays no more and leaves", "不再付，离场"), needs: []string{"balances"}},
				}},
			{key: "balances", label: say("Starting balances", "每家本钱"),
				help: say("The points that each seat brings to the hand, by seat.", "每家带多少分上桌，按座位。"), only: on("bankrupt", "clip", "leave")},
		}},
		{"show", say("Visibility and pace", "明暗与节奏"), []words{
			{key: "hide_angang", label: say("Hide concealed kongs", "暗杠不亮"),
				help: say("A concealed kong is revealed only at the end of the hand.", "暗杠是什么牌，局末才亮给别家看。")},
			{key: "show_winners", label: say("Winners show their hands", "胡牌亮牌"), help: say("A winner's concealed tiles are shown at once.", "胡牌的人立即亮出手牌。")},
			{key: "min_claim_ms", label: say("Minimum claim time", "最短等牌时间"),
				help: say("How long each discard stays open, so that timing does not reveal who could claim it.", "每张打出的牌至少等多久，免得快慢泄露有没有人能要。"), unit: say("ms", "毫秒"), values: []valueWords{
					{value: 0, label: say("none", "不等")},
				}},
		}},
	}
}

// presetWords returns each preset's label and help.
func presetWords() map[string][2]game.Text {
	return map[string][2]game.Text{
		"xuezhan": {say("Blood Battle", "血战到底"), say("The default rules: a winner leaves play.", "默认规则：胡牌的人离场。")},
		"xueliu":  {say("Blood River", "血流成河"), say("Winners play on until the wall is empty.", "胡牌后接着打，直到牌墙摸完。")},
		"sbr":     {say("Competition", "竞赛规则"), say("Based on the Mahjong International League's competition rules (SBR).", "接近国际麻将联盟的四川麻将竞赛规则（SBR）。")},
	}
}
