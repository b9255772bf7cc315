export const zh = {
  looking: "正在匹配",
  joining: "正在等待加入",
  crowded: "服务器尚未放行，你的排队位置会保留。",
  full: "服务器已满，你排在第 {place} 位。",
  unsettled: "正在等待本游戏的另一桌或通信对局结算。",
  usually: "预计 {time}",
  botsIn: "{time}后机器人补位",
  botsNow: "机器人正在加入",
  seats: "已就位 {n}/{seats}",
  maintenanceAt: "服务器将于 {time} 开始维护，届时无法开始新对局，进行中的对局不受影响。",
  maintenanceNow: "服务器维护中，暂时无法开始新对局，进行中的对局不受影响。",
};
