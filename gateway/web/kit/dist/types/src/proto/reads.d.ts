/** The methods without side effects. */
export declare const reads: string[];
