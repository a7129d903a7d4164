/** Warns of an event whose `when` reads the state of another party, which no message has told it. That suits a failure detector, and is a mistake elsewhere. */
import { listOf } from '../../../../model/machine/redraw.ts';
import type { ProtocolDefinition, ProtocolEvent } from './definition.ts';
import { tagsOf } from './names.ts';

/** The coordinator and its memories are one party, so they may read the memories' tags. A condition counts all participants, so a participant may read none. */
function warningOf(
  { name, to, when, readsOthers }: ProtocolEvent,
  ofParticipants: readonly string[],
): readonly string[] {
  const tags = listOf(when).map(({ tag }) => tag);
  const tag = to === 'participant' ? tags[0] : tags.find((each) => ofParticipants.includes(each));
  if (tag === undefined || readsOthers === true) return [];
  const whose = ofParticipants.includes(tag) ? 'the participants' : "the coordinator's memory";
  const remedy = to === 'participant' ? 'let a message tell it' : 'put the tag on a state of `memory`';
  return [
    `the \`when\` of "${name}" reads the tag "${tag}" of ${whose}, which no message has told ${to === 'participant' ? 'this participant' : 'the coordinator'}: ${remedy}, or say \`readsOthers: true\` beside \`when\` if that is meant`,
  ];
}

export function whenWarnings({ participant, events, faults = [] }: ProtocolDefinition): readonly string[] {
  return [...events, ...faults].flatMap((each) => warningOf(each, tagsOf(participant)));
}
