export const zh = {
  playing: "你的对局、排队或房间在其他标签页或设备上。",
  playingSays: "在此继续会把它移到本页。",
  elsewhere: "茶馆已在其他标签页或设备上打开。",
  elsewhereSays: "轮到你时，本页仍会提醒。",
  closed: "另一个标签页或设备已断开连接。",
  closedSays: "你可以在此页面继续。",
  unknown: "无法确认你是否正在别处游戏。",
  unknownSays: "如果是，在此继续会把你的座位移到本页。",
  turns: "{n} 局轮到你",
  takeOver: "在此继续",
};
