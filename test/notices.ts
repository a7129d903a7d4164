/** The notes and warnings that a command would print beside its result. */
import { NOTICES } from '../runs/notices.ts';

export async function withNotices<Value>(
  work: () => Promise<Value>,
): Promise<{ value: Value; notices: readonly string[] }> {
  const notices: string[] = [];
  const hear = (text: unknown): void => void notices.push(String(text));
  NOTICES.subscribe(hear);
  try {
    return { value: await work(), notices };
  } finally {
    NOTICES.unsubscribe(hear);
  }
}
