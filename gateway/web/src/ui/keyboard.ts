/** Whether a key belongs to a dialog. The target alone does not say: the body has the focus once the focused button is disabled or removed. */
export const inDialog = (e: KeyboardEvent): boolean => !!(e.target as Element | null)?.closest?.("dialog") || !!document.querySelector("dialog:modal");

/** Whether the keys that go to an element are text. */
export const isField = (target: EventTarget | null): target is HTMLElement => target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement;
