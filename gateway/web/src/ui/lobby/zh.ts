export const zh = {
  allHands: "查看全部",
  allPlaces: "查看全部",
  dailySays: "每天一副牌，所有人牌面相同。",
  guestPlaying: "当前为游客身份",
  learnSays: "第一次玩四川麻将？跟着打一局就会。",
  leaveRoom: "退出房间",
  privateRoom: "好友房",
  toDaily: "挑战今日牌局",
  toLearn: "开始教程",
  yourRoom: "我的房间 {code}",
};
