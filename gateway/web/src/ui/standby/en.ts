export const en = {
  playing: "Another tab or device has your game, queue or room.",
  playingSays: "Playing here moves it to this page.",
  elsewhere: "Teahouse is open in another tab or on another device.",
  elsewhereSays: "You still see your turns here.",
  closed: "The other tab or device is no longer connected.",
  closedSays: "You can continue on this page.",
  unknown: "Can't tell whether you are playing somewhere else.",
  unknownSays: "If you are, playing here moves your seat to this page.",
  turns: { one: "Your turn in {n} game", other: "Your turn in {n} games" },
  takeOver: "Play here",
};
