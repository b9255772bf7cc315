// A table's id has two written forms: the protocol's number, and SHARD-NUMBER, which logs and admin commands print.

const numberBits = 40n;
const shardBits = 24n;

/** Writes a table's id as SHARD-NUMBER. */
export const tableName = (id: bigint): string => `${id >> numberBits}-${BigInt.asUintN(Number(numberBits), id)}`;

/** Reads a table's id in either form; 0 = the text is no id. */
export function tableID(text: string): bigint {
  if (/^\d{1,20}$/.test(text)) return within(BigInt(text), shardBits + numberBits);
  const parts = /^(\d{1,8})-(\d{1,13})$/.exec(text);
  if (!parts) return 0n;
  const shard = within(BigInt(parts[1]!), shardBits);
  const number = within(BigInt(parts[2]!), numberBits);
  return shard && number && (shard << numberBits) | number;
}

const within = (n: bigint, bits: bigint): bigint => (n >> bits === 0n ? n : 0n);
