// The messages of correspondence matches under one name.
export * from "./pkg/wire/wirepb/challenge_pb";
export * from "./pkg/wire/wirepb/correspondence_pb";
