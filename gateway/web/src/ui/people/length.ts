// The length limits of a chat message, as in pkg/wire/chat. An input's maxlength cannot apply them, because it counts UTF-16 units.
import { t } from "./words";

const mostCharacters = 200; // as readers count them
const mostCodePoints = 800;

/** Reports whether a text fits in one message. A browser that cannot count characters leaves that check to the server. */
export function fitsMessage(text: string): boolean {
  if ([...text].length > mostCodePoints) return false;
  return !Intl.Segmenter || [...new Intl.Segmenter().segment(text)].length <= mostCharacters;
}

/** Makes a field's form refuse a text that is too long. Cutting the text instead would break an input method's composition. */
export function checkLength(field: HTMLInputElement, text: string): void {
  field.setCustomValidity(fitsMessage(text) ? "" : t("tooLong"));
}
