export const en = {
  looking: "Finding a table",
  joining: "Waiting to join",
  crowded: "The server has not let you in yet. You keep your place.",
  usually: "usually about {time}",
  botsIn: "bots join in {time}",
  botsNow: "bots are joining",
  seats: "{n} of {seats} seats filled",
};
