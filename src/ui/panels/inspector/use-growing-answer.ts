// Queries a list that the session cuts, and asks for more of it on request.
import { useState } from 'react';
import type { Answer } from '#session/answers.ts';
import type { Query } from '#session/protocol.ts';
import { growth } from '../../design/ShowMore.tsx';
import { useAnswer } from '../../store/hooks/use-answer.ts';

/** The shorter answer stays until the longer one has arrived, so the list keeps its scroll position. */
export function useGrowingAnswer<Q extends Query>(
  queryFor: (limit: number) => Q | undefined,
  firstLimit: number,
) {
  const key = JSON.stringify(queryFor(firstLimit));
  const [state, setState] = useState<{
    key: string;
    limit: number;
    before?: Answer<Q> | undefined;
  }>();
  const { limit = firstLimit, before } = state?.key === key ? (state ?? {}) : {};
  const answer = useAnswer(queryFor(limit)) ?? before;

  return { answer, limit, grow: () => setState({ key, limit: limit * growth, before: answer }) };
}
