export const en = {
  allHands: "View all",
  allPlaces: "View all",
  dailySays: "Everyone plays the same deal, once a day.",
  guestPlaying: "Playing as a guest",
  learnSays: "New to Sichuan mahjong? Learn it in one guided hand.",
  leaveRoom: "Leave room",
  privateRoom: "Private room",
  toDaily: "Play today's hand",
  toLearn: "Start tutorial",
  yourRoom: "Your room {code}",
};
