/** The text that the player is writing in one conversation. */
export class Draft {
  text = $state("");
  sending = $state(""); // the message that awaits the server's answer

  /** Empties the field at once, for the next message. If deliver returns false, the text returns in front of what was typed meanwhile. */
  async send(deliver: (text: string) => Promise<boolean>): Promise<void> {
    const { text } = this;
    if (this.sending || text.trim() === "") return;
    this.text = "";
    this.sending = text;
    const sent = await deliver(text);
    this.sending = "";
    if (!sent) this.text = this.text === "" ? text : `${text} ${this.text}`;
  }
}
