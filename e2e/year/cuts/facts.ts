/** What a person sees in an app, as a list of facts. They name no ids, numbers or times, so that runs can be compared. */
import type { App } from '../app.ts';
import { namesOf, textsOf } from '../screen.ts';

export async function factsAt(app: App): Promise<readonly string[]> {
  const facts: string[] = [];
  for (const { name, ref } of (await app.ask('getApp', {})).groups) {
    const screen = await app.show(ref);
    facts.push(`has "${name}" (${screen.phase.kind}: ${namesOf(screen, 'members').join()})`);
    for (const { content, id: message } of textsOf(screen)) {
      facts.push(`reads "${content.text}"`);
      if (content.file === undefined) continue;
      if ((await app.ask('readFilePart', { group: ref, message, at: 0, length: 1 })) !== null)
        facts.push(`opens "${content.text}"`);
      else await app.ask('setDownloadRequested', { group: ref, message, isOn: true });
    }
  }
  return facts;
}
