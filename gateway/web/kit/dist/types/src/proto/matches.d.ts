export * from "./pkg/wire/wirepb/challenge_pb.js";
export * from "./pkg/wire/wirepb/correspondence_pb.js";
