import { loggedError } from './logging.js';

test('a logged error names its location and constraint, but none of its values', () => {
  const driver = Object.assign(new Error('duplicate key value violates "person_name_key"'), {
    code: '23505',
    constraint: 'person_name_key',
    detail: 'Key (name)=(Ada Example) already exists.',
  });
  const error = Object.assign(new Error('invalid input syntax: "Ada Example"', { cause: driver }), {
    query: 'INSERT INTO person VALUES ($1)',
    parameters: ['Ada Example'],
  });
  const logged = JSON.stringify(loggedError(error));
  expect(logged).not.toContain('Ada Ex');
  expect(logged).not.toContain('INSERT');
  expect(logged).toContain('person_name_key');
  expect(logged).toContain('23505');
  expect(logged).toContain('logging.spec');
});

test.each([
  ['connect to amqp://intake:s3cret-word@127.0.0.1:5672/mesh failed', 'connect to amqp://…@127.0.0.1:5672/mesh failed'],
  ['no answer of postgres://intake:s3cret-w@rd@db/intake', 'no answer of postgres://…@db/intake'],
  ['refused: authorization: Bearer s3cret-word', 'refused: authorization: Bearer …'],
  ['Message failed: 552 5.2.2 <s3cret@law-firm.example>: mailbox full', 'Message failed: 552 5.2.2 <…>: mailbox full'],
  ['eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiJhIn0.s3cret is over', '… is over'],
])('a password, token or address in an error message stays out of the log, %#', (message, logged) => {
  expect(loggedError(new Error(message))).toMatchObject({ message: logged });
  expect(JSON.stringify(loggedError(new Error('x', { cause: new Error(message) })))).not.toContain('s3cret');
});
