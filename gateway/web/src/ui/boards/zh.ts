import type { Text } from "../texts/say";
import type { en } from "./en";

export const zh: Record<keyof typeof en, Text> = {
  who: "范围",
  everybody: "所有人",
  meAndFriends: "好友",
  compared: "排名依据",
  pointsWon: "赢得积分",
  week: "周榜",
  month: "月榜",
  season: "时间",
  bots: "机器人",
  ladder: "玩家编写的机器人排名：相同牌局下，每百局比高级机器人多得的分数，已扣除运气因素。",
  noRungs: "还没有机器人打满 50 局。",
  allModes: "全部",
  onBoard: "{n} 人上榜",
  yourPlace: "我的排名：第 {n} 名",
  closes: "{time} 截止",
  partial: "排行榜正在更新，数据暂不完整。",
  noBoards: "排行榜暂不可用，对局和等级分不受影响。",
  aroundMe: "我的排名",
  theFirst: "查看榜首",
};
