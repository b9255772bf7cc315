// The types of teahouse.js, which is the npm package's build for browsers.
export * from "teahouse-client";
