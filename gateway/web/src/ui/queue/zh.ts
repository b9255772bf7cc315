export const zh = {
  looking: "正在匹配",
  usually: "预计 {time}",
  botsIn: "{time}后机器人补位",
  botsNow: "机器人正在加入",
  seats: "已就位 {n}/{seats}",
};
