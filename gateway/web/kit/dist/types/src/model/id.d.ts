/** Writes a table's id as SHARD-NUMBER. */
export declare const tableName: (id: bigint) => string;
/** Reads a table's id in either form; 0 = the text is no id. */
export declare function tableID(text: string): bigint;
