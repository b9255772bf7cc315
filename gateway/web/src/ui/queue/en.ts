export const en = {
  looking: "Finding a table",
  joining: "Waiting to join",
  crowded: "The server has not let you in yet. You keep your place.",
  full: "The servers are full. You are number {place} in line.",
  unsettled: "Waiting for the results of another table or match of this game.",
  usually: "usually about {time}",
  botsIn: "bots join in {time}",
  botsNow: "bots are joining",
  seats: "{n} of {seats} seats filled",
  maintenanceAt: "Maintenance starts {time}. No new games can start after that; rounds in progress will finish.",
  maintenanceNow: "Under maintenance. No new games can start; rounds in progress will finish.",
};
