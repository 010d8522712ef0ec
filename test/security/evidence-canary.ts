type Send = (
  user: string,
  method: string,
  path: string,
  body?: object | string,
  headers?: Record<string, string>,
) => Promise<{ readonly status: number; readonly body: never }>;

/** Writes the canary into a safety plan and a senior review, and checks that only the officer reads it there. */
export async function writeEvidenceCanaries(send: Send, caseRef: string, words: string): Promise<void> {
  const about = `/api/returns/${caseRef}`;
  const { risks }: { risks: string[] } = (await send('olga.officer', 'GET', `${about}/safety-plan`)).body;
  const measure = { measure: words, takenBy: 'partner', service: 'SV-01', due: 'arrival', isAgreed: true, noteForPartner: words };
  const written = {
    'safety-plan': { measures: [...risks, 'other'].map((risk) => ({ ...measure, risk })) },
    'senior-review': { answers: [{ safeguard: 'SG-44', reasons: words }] },
  };
  for (const [path, body] of Object.entries(written)) {
    const { revision } = (await send('olga.officer', 'GET', about)).body;
    const ifMatch = { 'if-match': `"${String(revision)}"` };
    expect((await send('sara.senior', 'POST', `${about}/${path}`, { ...body, outcome: 'favourable' }, ifMatch)).status).toBe(201);
    const shownTo = async (user: string) => JSON.stringify((await send(user, 'GET', `${about}/${path}`)).body).includes(words);
    expect([await shownTo('olga.officer'), await shownTo('mona.monitor'), await shownTo('carla.coordinator')]).toEqual([
      true,
      false,
      false,
    ]);
  }
}
