/** The draft that `finality learn` makes of a HAR file or an OpenAPI document, without a server. */
import type { EffectsFile } from '../../../../conformance/harness/effects-file/system-schema.ts';
import { learnServer } from '../../learn/server.ts';
import { recordingIn } from '../../learn/source.ts';

const NO_SERVER = { command: [], here: '.', isContained: false, variables: [], upstreams: {}, serve: undefined };

export async function draftOf(document: object): Promise<EffectsFile> {
  const recording = recordingIn(Buffer.from(JSON.stringify(document)), undefined);
  const draft = recording.ok ? await learnServer({ ...NO_SERVER, recording: recording.value }) : recording;
  if (!draft.ok) throw new Error(JSON.stringify(draft.problems));
  return draft.value;
}
