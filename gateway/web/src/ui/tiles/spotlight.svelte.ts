/** The kinds of tiles that the tutorial is talking about. They are highlighted wherever they lie. */
export const spotlight: { kinds: readonly number[] } = $state({ kinds: [] });
