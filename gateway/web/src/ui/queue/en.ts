export const en = {
  looking: "Finding a table",
  usually: "usually about {time}",
  botsIn: "bots join in {time}",
  botsNow: "bots are joining",
  seats: "{n} of {seats} seats filled",
};
