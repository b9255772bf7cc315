import type { Translation } from "../texts/say";
import type { en } from "./en";

export const zh: Translation<typeof en> = {
  watchers: "观众聊天",
  ownTable: "你是本桌玩家，不能查看或参与观众聊天。",
  quiet: "与其他观众聊天，对局玩家看不到。",
  saySomething: "输入消息",
  send: "发送",
  lobby: "返回大厅",
  handOf: "第 {hand} 局，共 {hands} 局",
  behind: "最多延迟 {n} 分钟",
  justBehind: "延迟 {n} 秒",
  coming: "正在进入观战…",
  comingSays: "请稍候。",
  soon: "观战画面有延迟，对局稍后显示。",
  over: "本场已结束",
  gone: "游戏桌不存在",
  goneSays: "对局已结束，或链接有误。",
  cannot: "暂时无法观战",
  closed: "该游戏桌不允许观战。",
};
