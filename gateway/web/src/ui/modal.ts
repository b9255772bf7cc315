// How a dialog opens without taking keys that the player has meant for something else.
import { isField } from "./keyboard";

/**
 * Opens a dialog that the game has brought up, and returns the function that closes it. A modal dialog takes the focus, so while the
 * player is writing in the chat or in another dialog, this one opens beside that field. It becomes modal once the field is gone, and
 * calls becameModal then.
 */
export function openUnasked(dialog: HTMLDialogElement, becameModal: () => void): () => void {
  const field = document.activeElement;
  const watcher = new MutationObserver(() => field?.isConnected || showModal());
  function showModal(): void {
    watcher.disconnect();
    dialog.open = false;
    dialog.showModal();
    becameModal();
  }
  if (isField(field) && field.closest("[data-chat], dialog")) {
    dialog.open = true; // show() would move the focus too
    watcher.observe(document.body, { childList: true, subtree: true });
  } else {
    showModal();
  }
  return () => {
    watcher.disconnect();
    dialog.close();
  };
}
