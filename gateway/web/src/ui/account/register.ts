import type { Client } from "../../net/client";
import { Code } from "../../proto/wire";
import { toast } from "../toasts.svelte";
import { entry } from "./entry.svelte";
import { t } from "./words";

/** Creates an account and shows its first recovery codes. */
export async function register(client: Client, name: string, password: string): Promise<Code> {
  const code = await client.enter("register", { name, password });
  if (code !== Code.OK) return code;
  try {
    entry.codes = (await client.mine("codes", { password })).codes;
  } catch {
    toast(t("welcome")); // the profile says that there are no codes yet, and offers them
  }
  return code;
}
