import { expect, test } from "vitest";
import { tableID, tableName } from "./id";

test.each([["1-1", 1099511627777n], ["3-81234", 3298534964562n], ["16777215-1099511627775", 2n ** 64n - 1n]])("%s is read in both forms", (name, id) => {
  expect([tableID(name), tableID(String(id)), tableName(id)]).toEqual([id, id, name]);
});

test.each(["", "x", "1-", "-1", "0-1", "1-0", "1-1-1", " 1-1", "1.1", "1-1099511627776", "16777216-1", "18446744073709551616"])("'%s' is no id", (text) => {
  expect(tableID(text)).toBe(0n);
});
