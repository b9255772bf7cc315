/** A button may appear under a finger that was meant for something else: a question takes no answer so soon. */
export const guardMs = 250;
