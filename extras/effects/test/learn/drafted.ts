/** The draft that `finality learn` makes of a HAR file or an OpenAPI document, without a server. */
import { EFFECTS, type EffectsFile } from '../../../../extras/effects/role.ts';

const NO_SERVER = { command: [], here: '.', isContained: false, variables: [], upstreams: {}, serve: undefined };

export async function draftOf(document: object): Promise<EffectsFile> {
  const recording = EFFECTS.recordingIn(Buffer.from(JSON.stringify(document)), undefined);
  const draft = recording.ok ? await EFFECTS.learnServer({ ...NO_SERVER, recording: recording.value }) : recording;
  if (!draft.ok) throw new Error(JSON.stringify(draft.problems));
  return draft.value;
}
