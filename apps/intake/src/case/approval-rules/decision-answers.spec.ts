import { answerProblems, codesToAnswer } from './decision-answers.js';

test('a standard decision must address open advisory safeguards, and an elevated decision also every counted risk factor', () => {
  expect(codesToAnswer(['SG-33'], { overallLevel: 'standard', factors: ['RF-19'] })).toEqual(['SG-33']);
  const elevated = { overallLevel: 'elevated', factors: ['RF-22', 'RF-02?', 'RF-19'] } as const;
  expect(codesToAnswer(['SG-33'], elevated)).toEqual(['RF-02', 'RF-19', 'RF-22', 'SG-33']);
  expect(codesToAnswer([], { overallLevel: 'standard', factors: [] }, true)).toEqual(['question']);
});

test('reports each missing, repeated and unrequested answer', () => {
  const text = 'long enough to be an answer';
  expect(answerProblems(['RF-02', 'SG-33'], [{ code: 'RF-02?', text }])).toMatchObject([{ rule: 'answer-missing' }]);
  expect(
    answerProblems(
      ['RF-02'],
      [
        { code: 'RF-02', text },
        { code: 'RF-02', text },
        { code: 'SG-01', text },
      ],
    ),
  ).toMatchObject([
    { rule: 'answer-twice', pointer: '#/answers/1/code' },
    { rule: 'answer-unasked', pointer: '#/answers/2/code' },
  ]);
  expect(answerProblems([], [])).toEqual([]);
});
